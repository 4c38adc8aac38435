package io.embeddedcluster.internal.explore.run.worker;

import java.io.File;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;

/**
 * The classes that the JVM of the test has loaded from jars and from the JDK. An idle worker loads them too, so that its first run is shorter.
 * The worker initializes no class, so it executes no code of the test, and touches no store.
 */
public record LibraryClasses(List<String> names) implements Serializable {

    /** A line of the JVM's list, as in {@code |  |--java.util.HashMap/null}. A generated class has a further slash. */
    private static final Pattern LINE = Pattern.compile("(?m)--([\\w.$]+)/\\w+(?: |$)");

    /** {@return the classes of this JVM; empty if the JVM cannot list them} A framework can weave the user's own classes, so they must load later. */
    public static LibraryClasses ofThisJvm(WorkerCommand command) {
        List<File> folders = command.classPath().stream()
                .filter(entry -> entry.startsWith("file:/") && entry.endsWith("/"))
                .map(entry -> new File(URI.create(entry).getPath()))
                .toList();
        return new LibraryClasses(LINE.matcher(hierarchy())
                .results()
                .map(line -> line.group(1))
                .filter(name -> folders.stream()
                        .noneMatch(folder -> new File(folder, name.replace('.', '/') + ".class").exists()))
                .toList());
    }

    private static String hierarchy() {
        try {
            return (String) ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "vmClassHierarchy",
                            new Object[] {new String[0]},
                            new String[] {String[].class.getName()});
        } catch (JMException | JMRuntimeException isOtherJvm) {
            return "";
        }
    }

    /** Loads the classes, until this JVM has other work. */
    public void loadUntil(BooleanSupplier hasWork) {
        names.stream().takeWhile(any -> !hasWork.getAsBoolean()).forEach(LibraryClasses::load);
    }

    private static void load(String name) {
        try {
            Class.forName(name, false, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException | LinkageError | SecurityException isNotOnClassPath) {
            // A proxy, a mock, or a class of another class loader.
        }
    }
}

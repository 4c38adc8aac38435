package io.embeddedcluster.internal.explore.run.worker;

import io.embeddedcluster.internal.jvm.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How to start a JVM with the class path, the options, the environment and the working folder of this JVM.
 *
 * @param classPath as URLs
 * @param skipsTime otherwise the agent only watches the calls of clients
 * @param allowsNativeTransports whether Netty may use other sockets than the JDK's
 */
public record WorkerCommand(
        String mainClass, List<String> classPath, boolean skipsTime, boolean allowsNativeTransports) {

    /** A worker is short-lived and shares the cores, so the second compiler and a parallel collector cost more than they save. */
    private static final List<String> DEFAULTS = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=240m",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-XX:+ExitOnOutOfMemoryError",
            // Otherwise Mockito starts a process to attach its agent, and the clock must wait for it.
            "-Djdk.attach.allowAttachSelf=true");

    /** The agent cannot see a wait in a native transport. Clients that choose such a transport by themselves then take the JDK's selector. */
    private static final String WITHOUT_NATIVE_TRANSPORTS = "-Dio.netty.transport.noNative=true";

    /** By default, Spring never starts a context again after a fault has ended its start. */
    private static final String REPEATED_STARTS = "-Dspring.test.context.failure.threshold=" + Integer.MAX_VALUE;

    /** Debuggers, IDEs and recorders have one port or one file, which the test's JVM uses. The JVM lists the last three kinds without accepting them. */
    private static final Pattern NOT_INHERITED =
            Pattern.compile("-agentlib:jdwp.*|-Xrunjdwp.*|-Xdebug|-javaagent:.*(idea_rt|debugger-agent)\\.jar.*"
                    + "|-Dcom\\.sun\\.management\\..*|-XX:(StartFlightRecording|ArchiveClassesAtExit|AOT).*|-Xlog(gc)?:.*"
                    + "|-Djava\\.class\\.path=.*|-Djdk\\.module\\..*|exit|abort|vfprintf");

    /**
     * Returns the command for a test.
     *
     * @param needed classes that the worker must find; a build tool can load some of them from other places than the class path
     */
    public static WorkerCommand of(Class<?> main, List<Class<?>> needed, boolean skipsTime) {
        Stream<String> ofJvm = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> new File(entry).getAbsoluteFile().toURI().toString());
        Stream<URL> ofLoaders = needed.stream()
                .limit(1)
                .flatMap(test -> Stream.iterate(test.getClassLoader(), Objects::nonNull, ClassLoader::getParent))
                .flatMap(
                        loader -> loader instanceof URLClassLoader known ? Stream.of(known.getURLs()) : Stream.empty());
        Stream<URL> ofClasses = needed.stream()
                .flatMap(type -> Stream.ofNullable(type.getProtectionDomain().getCodeSource()))
                .flatMap(source -> Stream.ofNullable(source.getLocation()));
        return new WorkerCommand(
                main.getName(),
                Stream.concat(
                                ofJvm,
                                Stream.concat(ofLoaders, ofClasses)
                                        .map(url -> url.toString().replace(" ", "%20")))
                        .distinct()
                        .toList(),
                skipsTime,
                !skipsTime);
    }

    /** {@return this command for a worker whose agent must see each connect} */
    public WorkerCommand withoutNativeTransports() {
        return new WorkerCommand(mainClass, classPath, skipsTime, false);
    }

    /** @param folder for the files of this command; they are written once */
    ProcessBuilder builder(Path folder) throws IOException {
        List<String> inherited = inherited(ManagementFactory.getRuntimeMXBean().getInputArguments());
        List<String> words = new ArrayList<>(DEFAULTS);
        if (inherited.stream().noneMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) {
            words.add("-XX:+UseSerialGC");
        }
        if (!allowsNativeTransports) {
            words.add(WITHOUT_NATIVE_TRANSPORTS);
        }
        if (skipsTime) {
            words.add(REPEATED_STARTS);
        }
        words.addAll(inherited);
        words.add("-D" + TemporaryFolders.PARENT + "=" + folder.toAbsolutePath());
        Path agent = ChildJvm.agentIn(folder);
        words.addAll(List.of("-Xbootclasspath/a:" + agent, "-javaagent:" + agent + (skipsTime ? "" : "=calls")));
        words.addAll(
                List.of("-cp", classPathJar(folder.resolve("class-path.jar")).toString(), mainClass));
        return ChildJvm.builder(words);
    }

    static List<String> inherited(List<String> options) {
        return options.stream()
                .filter(option -> !NOT_INHERITED.matcher(option).matches())
                // A worker must add to the file of JaCoCo, and not replace it.
                .map(option -> option.startsWith("-javaagent:") && option.contains("jacoco")
                        ? option.replace("append=false", "append=true")
                        : option)
                .toList();
    }

    /** A class path can be too long for a command line, and a file of arguments has the encoding of the system. */
    private Path classPathJar(Path file) throws IOException {
        return ChildJvm.jarOfManifest(file, Map.of("Class-Path", String.join(" ", classPath)));
    }
}

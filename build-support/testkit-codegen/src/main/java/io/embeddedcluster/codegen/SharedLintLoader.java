package io.embeddedcluster.codegen;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets all compilations of a build share the classes of Error Prone. By default, javac loads them again for each compilation, so they always run cold.
 *
 * <p>The profile "lint" names this class in javac's option {@code -XDprocloader}. If the class path of Maven's JVM lacks the class, javac takes its own
 * loader, and only needs more time.
 *
 * <p>Threading: any thread.
 */
public final class SharedLintLoader extends ClassLoader {

    private static final Map<String, ClassLoader> BY_PATH = new ConcurrentHashMap<>();

    /** Javac calls this constructor with the path of its plug-ins. */
    public SharedLintLoader(URL[] path, ClassLoader parent) {
        super(BY_PATH.computeIfAbsent(Arrays.toString(path), any -> new URLClassLoader(path, parent)));
    }

    /** Does nothing. The command {@code mvn} has no option for its class path, but the JVM adds the jar of an agent to this path. */
    public static void premain(String options) {}
}

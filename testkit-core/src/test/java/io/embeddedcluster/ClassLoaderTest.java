package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.support.OtherJvm;
import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Build daemons, IDEs and application servers load the classes of a test many times. A closed cluster must not keep them in memory, neither
 * through its threads nor through objects that other threads store.
 */
@Isolated("it compares the threads of this JVM")
@Tag("versions")
class ClassLoaderTest {

    /** The JDK keeps some classes in soft references, which this JVM clears at once. */
    @Test
    void aClosedClusterLeavesItsClassesToTheGarbageCollector() throws Exception {
        assertThat(OtherJvm.run(UseAndForget.class, "-XX:SoftRefLRUPolicyMSPerMB=0"))
                .endsWith("classes are unloaded, threads that are left: []" + System.lineSeparator());
    }

    /** Uses a cluster in another class loader, and waits until its classes are garbage-collected. */
    public static final class UseAndForget {

        private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(20);

        private UseAndForget() {}

        public static void main(String[] arguments) throws Exception {
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            WeakReference<ClassLoader> loader = useAClusterOfAnotherLoader();
            // The JDK keeps the last record class whose methods it has linked. This replaces it.
            if (new Linked("a", 1).equals(new Linked("b", 1)) || new Linked("a", 1).hashCode() == 0) {
                throw new AssertionError("records of the JDK do not work");
            }

            long deadlineNanos = System.nanoTime() + PATIENCE_NANOS;
            Set<String> left = newThreads(before);
            while ((loader.get() != null || !left.isEmpty()) && System.nanoTime() < deadlineNanos) {
                System.gc();
                left = newThreads(before);
            }
            System.out.println(
                    "classes are " + (loader.get() == null ? "unloaded" : "held") + ", threads that are left: " + left);
        }

        private static Set<String> newThreads(Set<Thread> before) {
            Set<String> names = new TreeSet<>();
            Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> !before.contains(thread))
                    .forEach(thread -> names.add(thread.getName()));
            return names;
        }
    }

    private static WeakReference<ClassLoader> useAClusterOfAnotherLoader() throws Exception {
        URL[] classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(ClassLoaderTest::url)
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            Runnable use = (Runnable)
                    loader.loadClass(Use.class.getName()).getConstructor().newInstance();
            ClassLoader own = Thread.currentThread().getContextClassLoader();
            Thread.currentThread().setContextClassLoader(loader);
            try {
                use.run();
            } finally {
                Thread.currentThread().setContextClassLoader(own);
            }
            return new WeakReference<>(loader);
        }
    }

    private static URL url(String entry) {
        try {
            return Path.of(entry).toUri().toURL();
        } catch (java.net.MalformedURLException e) {
            throw new IllegalArgumentException(entry, e);
        }
    }

    private record Linked(String text, Object content) {}

    /** Uses a cluster as a test does, in any class loader. */
    public static final class Use implements Runnable {

        @Override
        public void run() {
            try (Cluster cluster = Cluster.builder()
                    .brokers(2)
                    .quorum(1)
                    .topic(TopicSpec.of("orders", 1, 1))
                    .quorumConfig("client.portUnification", "true")
                    .start()) {
                cluster.records("orders");
                cluster.broker(2).kill();
            }
        }
    }
}

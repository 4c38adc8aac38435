package io.embeddedcluster.jms.internal.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.engine.process.Janitor;
import io.embeddedcluster.jms.JmsBroker;
import io.embeddedcluster.jms.JmsCluster;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After 50 starts and ends, no thread, class loader, port or file is left. Each case has a JVM of its own, without other clusters. */
@Tag("comparison")
class LeftoversTest {

    private static final int START_COUNT = 50;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @ParameterizedTest
    @CsvSource({"ARTEMIS, 1", "ARTEMIS, 2", "CLASSIC, 1", "CLASSIC, 2"})
    void fiftyStartsAndEndsLeaveNothing(String broker, String nodeCount, @TempDir Path folder) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("temporary"));
        Path output = folder.resolve("output.txt");
        Process jvm = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx512m",
                        // The JDK's caches of beans and serialized classes hold classes softly, until memory is short.
                        "-XX:SoftRefLRUPolicyMSPerMB=0",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        LeftoversTest.class.getName(),
                        broker,
                        nodeCount)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(10, TimeUnit.MINUTES)).as("the JVM ends").isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        assertThat(jvm.exitValue())
                .as(Files.readString(output, StandardCharsets.ISO_8859_1))
                .isZero();
        patiently().untilAsserted(() -> assertThat(temporary).isEmptyDirectory());
    }

    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        Path own = Janitor.newFolder("own-");
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
        long openCount = 0;
        for (int round = 1; round <= START_COUNT; round++) {
            use(JmsBroker.valueOf(arguments[0]), Integer.parseInt(arguments[1]), round % 10 == 1, loaders);
            if (round == 1) { // the JVM has opened its jars by now
                awaitNothingBut(threads, loaders);
                openCount = openFilesAndPorts();
            }
        }
        awaitNothingBut(threads, loaders);
        awaitAtMostOpen(openCount);
        assertThat(own.getParent()).isDirectoryNotContaining("glob:**jms-*");
    }

    /** The JVM opens files of its own for a moment, and closes a socket only when its last reader has returned. */
    private static void awaitAtMostOpen(long count) {
        patiently()
                .untilAsserted(() -> assertThat(openFilesAndPorts())
                        .as("open files and ports")
                        .isLessThanOrEqualTo(count));
    }

    private static ConditionFactory patiently() {
        return await().pollInSameThread().dontCatchUncaughtExceptions().atMost(PATIENCE);
    }

    private static void use(JmsBroker broker, int nodeCount, boolean kills, List<WeakReference<ClassLoader>> loaders)
            throws JMSException {
        try (JmsCluster cluster = JmsCluster.builder()
                .broker(broker)
                .nodes(nodeCount)
                .queue("orders")
                .start()) {
            if (kills) {
                ClusterNode active = cluster.active();
                active.kill();
                active.start();
                cluster.active();
            }
            exchange(new ActiveMQConnectionFactory(cluster.openWireUrl()));
            exchange(new JmsConnectionFactory(cluster.amqpUrl()));
            cluster.check();
            Thread.getAllStackTraces().keySet().stream()
                    .map(Thread::getContextClassLoader)
                    .filter(LibraryLoader.class::isInstance)
                    .distinct()
                    .forEach(loader -> loaders.add(new WeakReference<>(loader)));
        }
    }

    private static void exchange(ConnectionFactory factory) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(session.createQueue("orders")).send(session.createTextMessage("a"));
            assertThat(session.createConsumer(session.createQueue("orders")).receive(PATIENCE.toMillis()))
                    .isNotNull();
        }
    }

    private static void awaitNothingBut(Set<Thread> before, List<WeakReference<ClassLoader>> loaders) {
        patiently().untilAsserted(() -> {
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !before.contains(thread))
                    .map(thread -> thread.getName() + " " + Arrays.toString(thread.getStackTrace()))
                    .as("new threads")
                    .isEmpty();
            pollCachesOfSerialization();
            System.gc();
            assertThat(loaders.stream().map(WeakReference::get).distinct())
                    .as("class loaders")
                    .containsOnlyNulls();
        });
    }

    /** The JDK drops its cleared entries for KahaDB's classes only at the next serialization. */
    private static void pollCachesOfSerialization() throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(1);
        }
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    /** Windows does not tell; it refuses to delete an open file instead. */
    private static long openFilesAndPorts() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : 0;
    }
}

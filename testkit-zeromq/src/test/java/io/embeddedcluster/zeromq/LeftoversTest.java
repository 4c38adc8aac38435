package io.embeddedcluster.zeromq;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.zeromq.SocketType;
import org.zeromq.ZMQ;

/** After 50 starts and ends, no thread, port or file is left. The links run in a JVM of their own, without other clusters. */
@Tag("comparison")
class LeftoversTest {
    private static final int START_COUNT = 50;

    @Test
    void fiftyStartsAndEndsLeaveNothing(@TempDir Path folder) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("temporary"));
        Path output = folder.resolve("output.txt");
        Process jvm = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        LeftoversTest.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(5, TimeUnit.MINUTES)).as("the JVM ends").isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        assertThat(jvm.exitValue())
                .as(Files.readString(output, StandardCharsets.ISO_8859_1))
                .isZero();
        assertThat(temporary).isEmptyDirectory();
    }

    public static void main(String[] arguments) {
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        use();
        awaitNothingBut(threads);
        long openCount = openFilesAndPorts(); // the JVM has opened its jars by now
        for (int i = 1; i < START_COUNT; i++) {
            use();
        }
        awaitNothingBut(threads);
        assertThat(openFilesAndPorts()).as("open files and ports").isLessThanOrEqualTo(openCount);
    }

    /** The link ends first, with an open connection, a history and a message that waits. */
    private static void use() {
        LinkTestBase test = new LinkTestBase() {};
        try (ZeroMqLink link = test.link) {
            link.history().start();
            link.faults().message().once().delay(Duration.ofHours(1));
            ZMQ.Socket receiver = test.bind(SocketType.PULL);
            LinkTestBase.send(test.connect(SocketType.PUSH), "a", "b");
            LinkTestBase.expect(receiver, "b");
        } finally {
            test.closeAll();
        }
    }

    private static void awaitNothingBut(Set<Thread> before) {
        Awaitility.await()
                .pollInSameThread()
                .untilAsserted(
                        () -> assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(before));
    }

    private static long openFilesAndPorts() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : 0;
    }
}

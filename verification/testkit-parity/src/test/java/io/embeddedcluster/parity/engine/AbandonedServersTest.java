package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.engine.process.ProcessFamily;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** If the JVM of a test is killed, its real servers end too, even a paused one, and their files are deleted. */
class AbandonedServersTest {

    private static final String HOME = "embeddedcluster.kafka.home";
    private static final int FEWEST_PROCESSES = 2; // a broker and a controller

    @TempDir
    Path temporary;

    @Test
    void nothingIsLeftWhenTheTestIsKilled() throws Exception {
        Process test = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-D" + HOME + "=" + System.getProperty(HOME),
                        "-cp",
                        System.getProperty("java.class.path"),
                        AbandonedServersTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = test.inputReader()) {
            assertThat(output.readLine()).isEqualTo("up");
            List<ProcessHandle> servers = test.descendants().toList();
            assertThat(servers).hasSizeGreaterThanOrEqualTo(FEWEST_PROCESSES);

            test.destroyForcibly();

            await("the end of all processes")
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> servers.stream().noneMatch(ProcessFamily::lives));
            await("the end of all files")
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> temporary.toFile().list((folder, name) -> name.startsWith("embedded-cluster-")).length
                            == 0);
        } finally {
            test.destroyForcibly();
        }
    }

    /** The test that is killed. */
    public static void main(String[] arguments) throws InterruptedException {
        Cluster cluster = Cluster.builder().engine("kafka").start();
        cluster.broker(1).pause();
        System.out.println("up");
        Thread.currentThread().join();
    }
}

package io.embeddedcluster.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.linearizability.LinearizabilityResult.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long histories of concurrent clients get a result. */
@Tag("slow")
class LargeHistoriesTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void aMillionCallsAreCheckedWithAHeapOf512Megabytes(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process jvm = new ProcessBuilder(
                        ChildProcesses.java(),
                        "-Xmx512m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Million.class.getName(),
                        System.getProperty("linearizability.subject", "REGISTER"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            jvm.destroyForcibly();
        }
        System.out.print(Files.readString(output));
        assertThat(Files.readString(output)).contains("VALID: an order explains all 1000000 calls");
    }

    /** Checks a million calls of five clients, of which one in 10,000 gets no answer, and prints the time. */
    static final class Million {

        private Million() {}

        public static void main(String[] arguments) {
            SimulatedClients clients =
                    new SimulatedClients(Subject.valueOf(arguments[0]), 1, 5, 100, Integer.MAX_VALUE);
            clients.run(1_000_000, 0.0001, 0, request -> {});
            long beginNanos = System.nanoTime();
            Duration cpuBefore = cpuTime();
            LinearizabilityResult result = clients.history.result(LIMIT);
            System.out.println(result + " " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos)
                    + " ms, processor time " + cpuTime().minus(cpuBefore).toMillis() + " ms");
        }

        private static Duration cpuTime() {
            return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        }
    }

    @Test
    void aWrongReadIsFoundAfterManyUnknownOutcomes() {
        SimulatedClients clients = new SimulatedClients(Subject.REGISTER, 1, 5, 1, Integer.MAX_VALUE);
        clients.run(1000, 0.05, 0, request -> {});
        assertThat(clients.history.result(LIMIT).status()).isEqualTo(Status.VALID);

        Recorder recorder = clients.history.recorder;
        recorder.end(recorder.begin(Call.NO_KEY, new RegisterOperations.Read<>("read")), Outcome.OK, -1);

        assertThat(clients.history.result(LIMIT).story())
                .startsWith("no order of the calls explains that read() returned -1.");
    }

    @Test
    void aLongQueueOfConcurrentAddsIsChecked() {
        QueueHistory<Integer> queue = new QueueHistory<>();
        List<Integer> pairs = IntStream.range(0, 5000).boxed().toList();
        pairs.forEach(pair -> queue.add(2 * pair, () -> queue.add(2 * pair + 1, () -> {})));
        for (int pair : pairs) {
            int first = pair % 3 == 0 ? 1 : 0;
            queue.poll(() -> Optional.of(2 * pair + first));
            queue.poll(() -> Optional.of(2 * pair + 1 - first));
        }
        assertThat(queue.result(LIMIT).status()).isEqualTo(Status.VALID);

        queue.poll(() -> Optional.of(7));

        assertThat(queue.result(LIMIT).status()).isEqualTo(Status.INVALID);
    }
}

package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.FaultKind.REFUSE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.junit.retry.Retries;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** A failed chaos test prints what its reader needs first, and puts the rest into a file. */
@Isolated("the tests take the console")
@Tag("versions")
class ChaosOutputTest {

    private static final int MOST_LINES = 60;
    private static final Pattern FILE = Pattern.compile("all further output: (.*)");

    /** @param console with each failure as Maven prints it: as a whole, and its message again */
    private record Printed(EngineExecutionResults results, String console) {

        static Printed by(Class<?> testCase) {
            PrintStream out = System.out;
            PrintStream err = System.err;
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            PrintStream console = new PrintStream(bytes, true);
            System.setOut(console);
            System.setErr(console);
            try {
                EngineExecutionResults results = Runs.of(testCase);
                assertThat(List.of(System.out, System.err)).containsOnly(console);
                for (Throwable failure : failures(results)) {
                    failure.printStackTrace(console);
                    console.println(failure.getMessage());
                }
                return new Printed(results, bytes.toString(Charset.defaultCharset()));
            } finally {
                System.setOut(out);
                System.setErr(err);
            }
        }

        String file() throws IOException {
            String path =
                    FILE.matcher(console).results().findFirst().orElseThrow().group(1);
            return Files.readString(Path.of(path), Charset.defaultCharset());
        }
    }

    /** No build tool prints the exception of an aborted run. */
    private static List<Throwable> failures(EngineExecutionResults results) {
        return results.allEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
    }

    @EmbeddedCluster
    abstract static class Talkative {

        @ChaosTest(runs = 3, everyMillis = 10, faults = REFUSE)
        void test(Cluster cluster, Storm storm) {
            IntStream.range(0, 100).forEach(number -> System.err.println("the application logs " + number));
            cluster.await().until("the faults have come and gone", () -> !storm.lastsFor(2));
            if (cluster.journal().entries().stream()
                    .anyMatch(entry ->
                            entry.kind().equals("fault") && !entry.detail().contains("schedule"))) {
                afterFault();
            }
        }

        abstract void afterFault();
    }

    static class LongFailureTestCase extends Talkative {

        private boolean hasFailed;

        @Override
        void afterFault() {
            hasFailed = true;
            throw new AssertionError(
                    IntStream.range(0, 1000)
                            .mapToObj(number -> "order-" + number)
                            .collect(joining("\n")),
                    new IllegalStateException("the disk is full"));
        }

        @AfterEach
        void cleanUp() {
            if (hasFailed) {
                throw new IllegalStateException("the cleanup fails too");
            }
        }
    }

    @Test
    void consoleHasTheFailureTheScheduleAndThePageAndTheFileHasTheRest() throws IOException {
        Printed printed = Printed.by(LongFailureTestCase.class);

        assertThat(printed.console().lines()).as(printed.console()).hasSizeLessThanOrEqualTo(MOST_LINES);
        assertThat(printed.console())
                .contains("order-0", "order-999", "Caused by: java.lang.IllegalStateException: the disk is full")
                .contains("afterFault(ChaosOutputTest.java:", "Afterwards: ", "the cleanup fails too")
                .contains("3 of 3 runs have failed", "The smallest schedule that fails has 1 of ", ".only(")
                .contains("To repeat the same faults: ", "Picture of the run: file:")
                .doesNotContain("the application logs", "order-500");
        assertThat(printed.file())
                .contains("the application logs 99", "order-500", "run 3 of 3 has failed", "The last events")
                .contains("at org.junit.");
        printed.results().testEvents().assertStatistics(runs -> runs.failed(1).succeeded(0));
    }

    static class ShortFailureTestCase extends Talkative {

        @Override
        void afterFault() {
            throw new IllegalStateException("an order was not placed", new IOException("refused"));
        }
    }

    @Test
    void shortFailureKeepsItsExceptionAndNoRetryPassesSeveralFailedRuns() {
        Printed printed = Printed.by(ShortFailureTestCase.class);

        assertThat(printed.console().lines()).as(printed.console()).hasSizeLessThanOrEqualTo(MOST_LINES);
        assertThat(failures(printed.results()).get(0))
                .isInstanceOf(IllegalStateException.class)
                .hasCauseInstanceOf(IOException.class);

        Retries.endAttempt(printed.results()
                .allEvents()
                .failed()
                .map(event -> event.getTestDescriptor().getUniqueId().toString())
                .toList());
        assertThat(failures(Runs.of(ShortFailureTestCase.class)))
                .singleElement()
                .asString()
                .contains("a retry does not undo this failure: 3 of 3 runs have failed");
    }

    static class PassingTestCase extends Talkative {

        @Override
        void afterFault() {}
    }

    @Test
    void outputOfATestThatPassesReachesTheConsole() {
        Printed printed = Printed.by(PassingTestCase.class);

        Runs.assertAllSucceeded(printed.results(), 3);
        assertThat(printed.console().lines())
                .filteredOn("the application logs 99"::equals)
                .hasSize(3);
    }
}

package io.embeddedcluster.junit5;

import static io.embeddedcluster.fault.FaultKind.REFUSE;
import static io.embeddedcluster.fault.FaultKind.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.ChaosTest;
import io.embeddedcluster.world.junit.WorldResource;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** A chaos test that fails is run again with fewer faults, and the smallest schedule is printed as code. */
@Tag("versions")
class ShrinkingTest {

    private static final Set<Object> CLUSTERS_AND_INSTANCES = ConcurrentHashMap.newKeySet();
    private static final Set<Long> CLUSTER_SEEDS = ConcurrentHashMap.newKeySet();

    @Test
    void theSmallestScheduleIsCodeThatRepeatsTheFailure(@TempDir Path directory) throws Exception {
        EngineExecutionResults results = Runs.of(RefusalTestCase.class);

        long started = results.testEvents().started().count();
        results.testEvents()
                .assertStatistics(
                        statistics -> statistics.failed(1).succeeded(0).aborted(started - 1));
        assertThat(CLUSTERS_AND_INSTANCES).hasSize(2 * Math.toIntExact(started));
        assertThat(CLUSTER_SEEDS).hasSize(1);
        assertThat(notes(results)).anyMatch(note -> note.startsWith("The smallest schedule that fails follows"));
        String text = printed(results);
        assertThat(text)
                .as(() -> "after " + results.testEvents().aborted().list())
                .matches("(?s)The smallest schedule that fails has 1 of \\d+ faults, and failed in 10 of 10 runs\\..*")
                .contains("seed = " + CLUSTER_SEEDS.iterator().next() + "L", ": REFUSE of broker-1", "ofMillis(10)")
                .doesNotContain("check()");

        String code = text.substring(text.indexOf("\n\n")).replace("// the test's code", "test.run();");
        try (URLClassLoader loader = compile(code, directory);
                Cluster cluster = Cluster.builder().start()) {
            Runnable test = () -> failIfRefused(cluster);
            assertThatThrownBy(() -> loader.loadClass("Pasted")
                            .getMethod("run", Cluster.class, Runnable.class)
                            .invoke(null, cluster, test))
                    .hasRootCauseMessage("a client was refused");
        }
    }

    private static URLClassLoader compile(String code, Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("Pasted.java"), """
                import io.embeddedcluster.Cluster;
                import io.embeddedcluster.fault.Fault;
                import io.embeddedcluster.fault.FaultKind;
                import java.time.Duration;
                public class Pasted {
                    public static void run(Cluster cluster, Runnable test) {
                """ + code + "}}");
        String classPath = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, source.toString()))
                .as(code)
                .isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, Cluster.class.getClassLoader());
    }

    /** The cluster belongs to the class, and has a random seed. The test waits for a number of faults, as the documents show. */
    @EmbeddedCluster
    static class RefusalTestCase {

        @WorldResource
        Cluster cluster;

        @ChaosTest(runs = 1, everyMillis = 20, faults = REFUSE)
        void failsIfRefused() {
            CLUSTERS_AND_INSTANCES.addAll(List.of(cluster, this));
            CLUSTER_SEEDS.add(cluster.seed());
            failIfRefused(cluster);
        }
    }

    private static void failIfRefused(Cluster cluster) {
        awaitFaults(cluster, 3);
        if (cluster.journal().entries().stream()
                .filter(entry -> entry.kind().equals("fault"))
                .map(JournalEntry::detail)
                .anyMatch(fault -> !fault.contains("schedule"))) {
            throw new AssertionError("a client was refused");
        }
    }

    /** Awaitility would also throw the uncaught exceptions of the tests that run beside this test. */
    private static void awaitFaults(Cluster cluster, int count) {
        Fault storm = cluster.faults().active().get(0);
        cluster.await().until(count + " faults have come", () -> storm.timesFired() >= count);
    }

    @Test
    void aTestThatFailsWithoutFaultsIsToldSo() {
        EngineExecutionResults results = Runs.of(AlwaysWrongTestCase.class);

        results.testEvents().assertStatistics(statistics -> statistics.failed(1).aborted(11));
        assertThat(printed(results))
                .startsWith("The test fails without any fault")
                .endsWith("it failed in 10 of 10 runs.");
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    static class AlwaysWrongTestCase {

        @ChaosTest(runs = 2, everyMillis = 5, faults = WRONG_CLOCK)
        void waits(Cluster cluster) {
            awaitFaults(cluster, 1);
        }

        @AfterEach
        void fails() {
            assertThat("wrong").isEmpty();
        }
    }

    @Test
    void anotherFailureDoesNotCount() {
        EngineExecutionResults results = Runs.of(OtherFailureTestCase.class);

        assertThat(printed(results)).contains("the test failed in only 0 of 9 runs");
    }

    @EmbeddedCluster
    static class OtherFailureTestCase {

        @ChaosTest(runs = 1, everyMillis = 5, faults = WRONG_CLOCK)
        void failsElsewhereInReruns(Cluster cluster) {
            assertThat(isRerun(cluster)).isFalse();
            awaitFaults(cluster, 1);
            assertThat(isRerun(cluster)).isTrue();
        }
    }

    private static boolean isRerun(Cluster cluster) {
        return cluster.faults().active().get(0).description().contains(".only(");
    }

    @Test
    void aRerunThatHangsEndsAtTheTimeLimit() {
        EngineExecutionResults results = Runs.of(HangingTestCase.class);

        results.testEvents().assertStatistics(statistics -> statistics.failed(1).aborted(1));
        assertThat(printed(results)).startsWith("The search has reached its time limit");
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @EmbeddedCluster
    static class HangingTestCase {

        @ChaosTest(runs = 1, everyMillis = 5, faults = WRONG_CLOCK, shrinkSeconds = 1)
        void hangsInReruns(Cluster cluster) throws InterruptedException {
            if (isRerun(cluster)) {
                new CountDownLatch(1).await();
            }
            failIfRefused(cluster);
        }
    }

    @Test
    void aRerunWhoseSetupFailsEndsTheSearch() {
        EngineExecutionResults results = Runs.of(BrokenSetupTestCase.class);

        results.testEvents().assertStatistics(statistics -> statistics.failed(1).aborted(1));
        assertThat(printed(results)).contains("JUnit did not start a rerun");
    }

    static class BrokenSetupTestCase extends FailingTestCase {

        private static int runs;

        @BeforeEach
        void worksOnce() {
            assertThat(runs++).isZero();
        }
    }

    @EmbeddedCluster
    static class FailingTestCase {

        @ChaosTest(runs = 1, everyMillis = 5, faults = REFUSE)
        void fails(Cluster cluster) {
            failIfRefused(cluster);
        }
    }

    @Test
    void thereIsNoRerunWithoutAKnownState() {
        assertNoRerun(Runs.of(StaticFieldTestCase.class), "a static field or a @BeforeAll method has the cluster");
        assertNoRerun(Runs.of(OneInstanceTestCase.class), "all runs use the same test instance");
        assertNoRerun(Runs.inParallel(FailingTestCase.class), "@Execution(SAME_THREAD)");
    }

    static class StaticFieldTestCase extends FailingTestCase {

        @WorldResource
        static Cluster shared;
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstanceTestCase extends FailingTestCase {}

    @Test
    void aFailureBeforeTheFirstFaultNeedsNoRerun() {
        assertNoRerun(
                Runs.of(EarlyTestCase.class), "The test fails without any fault: it failed before the first one.");
    }

    @EmbeddedCluster
    static class EarlyTestCase {

        @ChaosTest(runs = 1, everyMillis = 600_000)
        void failsAtOnce() {
            assertThat("wrong").isEmpty();
        }
    }

    @Test
    void aSeedOrALimitOfZeroSwitchesRerunsOff() {
        EngineExecutionResults results = Runs.of(SwitchedOffTestCase.class);

        results.testEvents()
                .assertStatistics(statistics -> statistics.started(2).failed(2));
        assertThat(notes(results)).noneMatch(note -> note.contains("smallest"));
    }

    @EmbeddedCluster
    static class SwitchedOffTestCase {

        @ChaosTest(runs = 1, seed = 7, everyMillis = 5, faults = REFUSE)
        void withSeed(Cluster cluster) {
            failIfRefused(cluster);
        }

        @ChaosTest(runs = 1, everyMillis = 5, faults = REFUSE, shrinkSeconds = 0)
        void withoutTime(Cluster cluster) {
            failIfRefused(cluster);
        }
    }

    private static void assertNoRerun(EngineExecutionResults results, String reason) {
        results.testEvents()
                .assertStatistics(statistics -> statistics.started(1).failed(1));
        assertThat(notes(results)).anyMatch(note -> note.contains(reason));
    }

    private static Stream<String> notes(EngineExecutionResults results) {
        return Stream.of(Runs.failures(results).get(0).getSuppressed()).map(Throwable::getMessage);
    }

    private static String printed(EngineExecutionResults results) {
        return results.containerEvents().reportingEntryPublished().stream()
                .map(event -> event.getRequiredPayload(ReportEntry.class)
                        .getKeyValuePairs()
                        .get("shrinking"))
                .findFirst()
                .orElseThrow();
    }
}

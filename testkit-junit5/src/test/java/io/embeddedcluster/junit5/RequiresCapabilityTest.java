package io.embeddedcluster.junit5;

import static io.embeddedcluster.EngineCapability.CHECK;
import static io.embeddedcluster.EngineCapability.DISK_FAULTS;
import static io.embeddedcluster.EngineCapability.KILL;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.fixture.LimitedProvider;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.ChaosTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/**
 * A test is skipped if the engine of its cluster lacks a capability. The engine {@code limited} lacks {@code DISK_FAULTS}. A cluster with 99
 * brokers cannot start, so a test with such a cluster is skipped without a start.
 */
class RequiresCapabilityTest {

    private static final String REASON = "the cluster's engine lacks DISK_FAULTS";

    private static void assertSkipped(EngineExecutionResults results, int skipped, int succeeded) {
        assertThat(Runs.failures(results)).isEmpty();
        assertThat(reasons(results)).hasSize(skipped).allMatch(REASON::equals);
        results.testEvents().assertStatistics(statistics -> statistics.succeeded(succeeded));
    }

    private static List<String> reasons(EngineExecutionResults results) {
        return results.allEvents()
                .skipped()
                .map(event -> event.getRequiredPayload(String.class))
                .toList();
    }

    @Test
    void classIsSkippedWithoutAStart() {
        assertSkipped(Runs.of(ClassTestCase.class), 1, 0);
        assertSkipped(Runs.of(SharedTestCase.class), 1, 0);
        assertSkipped(Runs.of(BuilderTestCase.class), 1, 0);
        assertSkipped(Runs.of(FieldTestCase.class), 1, 0);
    }

    @EmbeddedCluster(engine = "limited", brokers = 99)
    @RequiresCapability({KILL, DISK_FAULTS})
    static class ClassTestCase {

        @BeforeAll
        static void needsTheCapability(Cluster cluster) {
            cluster.faults().disk(cluster.broker(1)).full();
        }

        @Test
        void neverRuns() {}
    }

    @EmbeddedCluster(engine = "limited", brokers = 99, lifetime = Lifetime.SHARED)
    @RequiresCapability(DISK_FAULTS)
    static class SharedTestCase {

        @Test
        void neverRuns() {}
    }

    @RequiresCapability(DISK_FAULTS)
    static class BuilderTestCase {

        @RegisterExtension
        static final ClusterExtension CLUSTER =
                new ClusterExtension(Cluster.builder().engine("limited").brokers(99));

        @Test
        void neverRuns() {}
    }

    @Test
    void onlyTheMethodWithTheAnnotationIsSkipped() {
        assertSkipped(Runs.with(Map.of("embeddedcluster.engine", "limited"), MethodTestCase.class), 3, 3);
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class MethodTestCase {

        @Test
        void runs() {}

        @Test
        @RequiresCapability(KILL)
        void runsWithItsCapability(Cluster cluster) {
            cluster.broker(1).kill();
        }

        @Test
        @RequiresCapability(DISK_FAULTS)
        void neverRuns() {}

        @Test
        @EmbeddedCluster(engine = "embedded")
        @RequiresCapability(DISK_FAULTS)
        void runsOnItsOwnEngine() {}

        @ChaosTest(runs = 2)
        @RequiresCapability(DISK_FAULTS)
        void neverRunsUnderFaults() {}

        @Nested
        @RequiresCapability(DISK_FAULTS)
        class NestedTestCase {

            @Test
            void neverRuns() {}
        }
    }

    @Test
    void eachRunOfATemplateHasTheEngineOfItsCluster() {
        assertSkipped(Runs.of(TemplateTestCase.class), 1, 1);
    }

    static class TemplateTestCase {

        @ClusterTemplate({@EmbeddedCluster(engine = "limited", brokers = 99), @EmbeddedCluster(engine = "embedded")})
        @RequiresCapability(DISK_FAULTS)
        void runsOnOneOfThem() {}
    }

    @Test
    void testIsAbortedIfOnlyTheRunningEngineLacksTheCapability() {
        EngineExecutionResults results = Runs.with(Map.of(LimitedProvider.MISSING, "CHECK"), LateTestCase.class);
        assertThat(Runs.failures(results))
                .extracting(Throwable::getMessage)
                .containsExactly("the cluster's engine lacks CHECK");
        results.testEvents().assertStatistics(statistics -> statistics.aborted(1));
    }

    @EmbeddedCluster(engine = "limited")
    static class LateTestCase {

        @Test
        @RequiresCapability(CHECK)
        void neverRuns() {
            throw new AssertionError("the test ran");
        }
    }

    static class FieldTestCase {

        @RegisterExtension
        final ClusterExtension cluster =
                new ClusterExtension(Cluster.builder().engine("limited").brokers(99));

        @Test
        @RequiresCapability(DISK_FAULTS)
        void neverRuns() {}
    }

    @Test
    void annotationWithoutAClusterIsRefused() {
        assertThat(Runs.failures(Runs.of(ForgottenTestCase.class)))
                .singleElement()
                .asString()
                .contains("@RequiresCapability on ", "there is no cluster (expected: @EmbeddedCluster)");
    }

    static class ForgottenTestCase {

        @Test
        @RequiresCapability(KILL)
        void neverRuns() {}
    }
}

package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.junit5.fixture.LimitedProvider;
import io.embeddedcluster.support.Promises;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** The same test class runs on another engine. */
class EngineTest {

    private static final String LIMITED = "limited";

    private static final Map<String, String> LIMITED_RUN =
            Map.of("embeddedcluster.engine", LIMITED, LimitedProvider.MISSING, "CHECK");

    private static void assertRunsOn(String engine, Cluster cluster) {
        if (engine.equals(LIMITED)) {
            assertThatThrownBy(cluster::check).hasMessageContaining("is not supported by engine limited");
        } else {
            Promises.checkEvenIfIdle(cluster);
        }
    }

    @Test
    void parametersSelectTheEngineAndItsSettings() {
        Runs.assertAllSucceeded(Runs.with(LIMITED_RUN, SilentTestCase.class, BuilderTestCase.class), 3);
    }

    @EmbeddedCluster
    static class SilentTestCase {

        @Test
        void runsOnTheEngineOfTheRun(Cluster cluster) {
            assertRunsOn(LIMITED, cluster);
        }

        @Test
        @EmbeddedCluster(engine = "embedded")
        void runsOnTheEngineOfTheAnnotation(Cluster cluster) {
            assertRunsOn("embedded", cluster);
        }
    }

    @Test
    void testFailsIfTheMachineCannotRunTheEngine() {
        EngineExecutionResults results =
                Runs.with(Map.of(LimitedProvider.MISSING_PROGRAM, "Docker"), NeverStartedTestCase.class);
        assertThat(Runs.failures(results))
                .singleElement()
                .hasToString(ClusterStateException.class.getName() + ": there is no Docker");
    }

    @EmbeddedCluster(engine = LIMITED)
    static class NeverStartedTestCase {

        @Test
        void neverRuns() {
            throw new AssertionError("the test ran");
        }
    }

    @Test
    void typesOfZooKeeperNameTheMissingCapability() {
        assertThat(Runs.failures(
                        Runs.with(Map.of(LimitedProvider.MISSING, "ZOOKEEPER"), WithoutZooKeeperTestCase.class)))
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure)
                        .hasStackTraceContaining(
                                "(capability ZOOKEEPER; @RequiresCapability(ZOOKEEPER) skips the test)"));
    }

    @EmbeddedCluster(engine = LIMITED)
    static class WithoutZooKeeperTestCase {

        @Test
        void getsNoZooKeeper(ZooKeeper zooKeeper) {}

        @Test
        void getsNoCurator(CuratorFramework curator) {}

        @Test
        void getsAQuorumNode(QuorumNode node) {}

        @Test
        void getsABroker(Broker broker) {}
    }

    @Test
    void reportOfAFailureLeavesOutWhatTheEngineDoesNotKnow() {
        assertThat(Runs.failures(Runs.with(Map.of(LimitedProvider.MISSING, "ZNODES"), FailingTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure.getSuppressed())
                        .singleElement()
                        .asString()
                        .contains("To repeat this run with the same seed"));
    }

    @EmbeddedCluster(engine = LIMITED)
    static class FailingTestCase {

        @Test
        void fails() {
            throw new AssertionError("as expected");
        }
    }

    @Test
    void randomFaultsAreThoseThatTheEngineSupports() {
        Runs.assertAllSucceeded(Runs.of(ChaosTestCase.class), 1);
    }

    @EmbeddedCluster(engine = LIMITED)
    static class ChaosTestCase {

        @ChaosTest(runs = 1, everyMillis = 10)
        void scheduleLeavesDisksAlone(Cluster cluster, Storm storm) {
            cluster.await().until("the storm is over", () -> !storm.lastsFor(15));
            assertThat(cluster.journal().entries())
                    .noneMatch(entry ->
                            entry.kind().equals("fault") && entry.detail().contains("disk"));
        }
    }

    static class BuilderTestCase {

        @RegisterExtension
        static final ClusterExtension CLUSTER = new ClusterExtension(Cluster.builder());

        @Test
        void runsOnTheEngineOfTheRun(Cluster cluster) {
            assertRunsOn(LIMITED, cluster);
        }
    }
}

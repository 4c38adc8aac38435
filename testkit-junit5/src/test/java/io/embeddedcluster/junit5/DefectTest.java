package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.PlantedDefects;
import io.embeddedcluster.world.Lifetime;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.testkit.engine.EngineExecutionResults;

/** A build can lose the failure of a class or of an engine, and Spring swallows the failure of a bean that it closes. So a defect fails a test. */
class DefectTest {

    @Test
    void defectFailsItsTestAlthoughTheClusterLivesLonger() {
        EngineExecutionResults results = Runs.of(SharedTestCase.class);

        results.testEvents().assertStatistics(statistics -> statistics.failed(1).succeeded(1));
        assertThat(Runs.failures(results))
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasStackTraceContaining(PlantedDefects.MESSAGE));
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class SharedTestCase {

        @Test
        void firstMeetsADefect(Cluster cluster) {
            PlantedDefects.plant(cluster, cluster.broker(1), PlantedDefects.Place.TIMER);
            cluster.await()
                    .until(
                            "the defect has come",
                            () -> PlantedDefects.slot(cluster, cluster.broker(1))
                                            .machine()
                                            .defectCount()
                                    > 0);
        }

        @Test
        void secondPasses(Cluster cluster) {
            assertThat(cluster.broker(1).isRunning()).isTrue();
        }
    }
}

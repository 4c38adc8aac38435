package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.junit.ChaosTest;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.Event;

/** Runs one test on several clusters. */
@Tag("versions")
class ClusterTemplateTest {

    private static final List<Integer> BROKERS = new CopyOnWriteArrayList<>();

    @BeforeEach
    void forget() {
        BROKERS.clear();
    }

    @Test
    void testRunsOnceOnEachCluster() {
        EngineExecutionResults results = Runs.of(SeveralTestCase.class);

        Runs.assertAllSucceeded(results, 3);
        assertThat(BROKERS).containsExactly(1, 2, 3);
        assertThat(results.testEvents().started().stream().map(Event::getTestDescriptor))
                .extracting(org.junit.platform.engine.TestDescriptor::getDisplayName)
                .contains("[1] brokers = 2", "[2] brokerConfig = auto.create.topics.enable=false, brokers = 3");
    }

    /** The class has its own cluster, which the runs do not use. */
    @EmbeddedCluster
    static class SeveralTestCase {

        private Cluster ofBeforeEach;

        @BeforeEach
        void beforeEach(Cluster cluster) {
            ofBeforeEach = cluster;
        }

        @ClusterTemplate({
            @EmbeddedCluster(brokers = 2),
            @EmbeddedCluster(brokers = 3, brokerConfig = "auto.create.topics.enable=false")
        })
        void onTwo(Cluster cluster) {
            assertThat(cluster).isSameAs(ofBeforeEach);
            BROKERS.add(cluster.brokers().size());
            BROKERS.sort(null);
        }

        @Test
        void onThatOfTheClass(Cluster cluster) {
            BROKERS.add(cluster.brokers().size());
            BROKERS.sort(null);
        }
    }

    @Test
    void annotationOfTheUserSaysOnWhichClusters() {
        Runs.assertAllSucceeded(Runs.of(MetaAnnotatedTestCase.class), 2);
        assertThat(BROKERS).containsExactly(1, 2);
    }

    @ClusterTemplate({@EmbeddedCluster, @EmbeddedCluster(brokers = 2)})
    @Retention(RetentionPolicy.RUNTIME)
    @interface OnSmallAndLarge {}

    static class MetaAnnotatedTestCase {

        @OnSmallAndLarge
        void onBoth(Cluster cluster) {
            BROKERS.add(cluster.brokers().size());
        }
    }

    @Test
    void templateWithoutClusterAndOneBesideAnotherAreRefused() {
        assertThat(Runs.failures(Runs.of(NoClusterTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContainingAll(
                                "@ClusterTemplate on ", "no cluster (expected: at least one @EmbeddedCluster)"));
        assertThat(Runs.failures(Runs.of(BesideAnotherTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContainingAll("@ClusterTemplate on ", "the method also has @EmbeddedCluster"));
    }

    static class NoClusterTestCase {

        @ClusterTemplate({})
        void neverRuns() {}
    }

    static class BesideAnotherTestCase {

        @EmbeddedCluster
        @ClusterTemplate(@EmbeddedCluster)
        void neverRuns() {}
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                BesideTestTestCase.class,
                BesideParameterizedTestTestCase.class,
                BesideTemplateOfTheUserTestCase.class,
                ChaosBesideRepeatedTestTestCase.class,
                ChaosOnSeveralTestCase.class
            })
    void templateBesideAnotherKindOfTestIsRefused(Class<?> testCase) {
        EngineExecutionResults results = Runs.of(testCase);

        assertThat(Runs.failures(results))
                .isNotEmpty()
                .allSatisfy(failure -> assertThat(failure)
                        .isInstanceOf(ExtensionConfigurationException.class)
                        .hasMessageContainingAll(
                                "neverRuns", " and @", " are on ", "(expected: one annotation that makes it a test)"));
        results.testEvents().assertStatistics(statistics -> statistics.succeeded(0));
    }

    static class BesideTestTestCase {

        @Test
        @ClusterTemplate({@EmbeddedCluster, @EmbeddedCluster(brokers = 2)})
        void neverRuns(Cluster cluster) {}
    }

    @EmbeddedCluster
    static class BesideParameterizedTestTestCase {

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        @ClusterTemplate(@EmbeddedCluster)
        void neverRuns(int number) {}
    }

    static class BesideTemplateOfTheUserTestCase {

        @RepeatedTest(2)
        @OnSmallAndLarge
        void neverRuns() {}
    }

    @EmbeddedCluster
    static class ChaosBesideRepeatedTestTestCase {

        @RepeatedTest(2)
        @ChaosTest
        void neverRuns() {}
    }

    static class ChaosOnSeveralTestCase {

        @ChaosTest
        @ClusterTemplate({@EmbeddedCluster, @EmbeddedCluster(brokers = 2)})
        void neverRuns() {}
    }
}

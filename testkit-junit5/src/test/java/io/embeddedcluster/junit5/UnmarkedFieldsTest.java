package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.junit.WorldResource;
import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If a field lacks {@link WorldResource}, a message says so. If the test fills the field itself, the extension accepts the field. */
class UnmarkedFieldsTest {

    private static final String ADVICE =
            ".cluster is null, because it is not marked (expected: @WorldResource on this field)";

    @Test
    void fieldIsRefusedBeforeAnythingStartsWhereNothingElseIsGivenTheCluster() {
        assertThat(Runs.failures(Runs.of(ForgottenTestCase.class)))
                .singleElement()
                .satisfies(failure -> assertThat(failure)
                        .hasMessageContaining(ADVICE)
                        .hasNoSuppressedExceptions()); // a running cluster would add its report
    }

    @EmbeddedCluster
    static class ForgottenTestCase {

        private Cluster cluster;

        @Test
        void neverRuns() {
            cluster.check();
        }
    }

    @Test
    void nullPointerOfSuchAFieldIsExplained() {
        List<Throwable> failures = Runs.failures(Runs.of(HalfForgottenTestCase.class));
        assertThat(failures).hasSize(1);
        assertThat(failures.get(0)).isInstanceOf(NullPointerException.class);
        assertThat(failures.get(0).getSuppressed()[0])
                .hasMessageContaining(
                        ".producer is null, because it is not marked (expected: @WorldResource on this field)");
    }

    @EmbeddedCluster
    static class HalfForgottenTestCase {

        private KafkaProducer<String, String> producer;

        @Test
        void fails(Cluster cluster) {
            producer.flush();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                BeforeEachTestCase.class,
                InitialisedTestCase.class,
                ConstructorTestCase.class,
                TestItselfTestCase.class,
                OuterTestCase.class,
                StaticTestCase.class,
                OthersTestCase.class
            })
    void fieldThatATestFillsItselfIsNoneOfOurs(Class<?> testCase) {
        Runs.assertAllSucceeded(Runs.of(testCase), 1);
    }

    @EmbeddedCluster
    static class BeforeEachTestCase {

        private Cluster cluster;

        @BeforeEach
        void fill(Cluster own) {
            cluster = own;
        }

        @Test
        void isFilled() {
            assertThat(cluster).isNotNull();
        }
    }

    @EmbeddedCluster
    static class InitialisedTestCase {

        private final Cluster cluster = Cluster.builder().start();

        @Test
        void isFilled() {
            cluster.close();
        }
    }

    @EmbeddedCluster
    static class ConstructorTestCase {

        private final Cluster cluster;

        ConstructorTestCase(Cluster cluster) {
            this.cluster = cluster;
        }

        @Test
        void isFilled() {
            assertThat(cluster).isNotNull();
        }
    }

    /** Starts a second cluster itself, for example to copy records to it. */
    @EmbeddedCluster
    static class TestItselfTestCase {

        private Cluster target;

        @Test
        void fills(Cluster source) {
            target = Cluster.builder().start();
            assertThat(target).isNotSameAs(source);
        }

        @AfterEach
        void close() {
            target.close();
        }
    }

    @EmbeddedCluster
    static class OuterTestCase {

        private Cluster cluster;

        @Nested
        class Inner {

            @Test
            void fills(Cluster own) {
                cluster = own;
                assertThat(cluster.brokers()).hasSize(1);
            }
        }
    }

    @EmbeddedCluster
    static class StaticTestCase {

        private static Cluster none;

        @Test
        void doesNotNeedIt() {
            assertThat(none).isNull();
        }
    }

    /** Another extension may still fill this field. */
    @EmbeddedCluster
    static class OthersTestCase {

        @Deprecated
        private Cluster cluster;

        @Test
        void doesNotNeedIt() {
            assertThat(cluster).isNull();
        }
    }
}

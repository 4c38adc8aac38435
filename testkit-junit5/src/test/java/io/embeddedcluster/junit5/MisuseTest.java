package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.junit.WorldResource;
import java.math.BigDecimal;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks the messages for wrong use. They come before anything starts. */
@SuppressWarnings("unused")
class MisuseTest {

    private static Throwable onlyFailureOf(Class<?> testCase) {
        List<Throwable> failures = Runs.failures(Runs.of(testCase));
        assertThat(failures).hasSize(1);
        return failures.get(0);
    }

    @Test
    void clusterOfEachMethodIsNoneOfTheClass() {
        assertThat(onlyFailureOf(PerMethodInBeforeAllTestCase.class))
                .hasMessageContainingAll("lifetime METHOD", "expected: use it only in tests");
    }

    @EmbeddedCluster(lifetime = Lifetime.METHOD)
    static class PerMethodInBeforeAllTestCase {
        @BeforeAll
        static void beforeAll(Cluster cluster) {}

        @Test
        void neverRuns() {}
    }

    @Test
    void oneBrokerOfSeveralIsRefused() {
        assertThat(onlyFailureOf(WhichBrokerTestCase.class))
                .hasMessageContainingAll("Broker", "the cluster has 2 ", "expected: 1");
    }

    @EmbeddedCluster(brokers = 2)
    static class WhichBrokerTestCase {
        @Test
        void neverRuns(Broker broker) {}
    }

    @Test
    void typeWithoutSerializerIsRefused() {
        assertThat(onlyFailureOf(NoSerializerTestCase.class))
                .hasMessageContainingAll(
                        "KafkaProducer<java.lang.String, java.math.BigDecimal>",
                        "no value.serializer for java.math.BigDecimal",
                        "java.lang.String, byte[], java.lang.Integer, java.lang.Long, java.lang.Double, java.util.UUID,"
                                + " java.nio.ByteBuffer, org.apache.kafka.common.utils.Bytes, java.lang.Void");
    }

    @EmbeddedCluster
    static class NoSerializerTestCase {
        @Test
        void neverRuns(KafkaProducer<String, BigDecimal> producer) {}
    }

    @Test
    void clientWithoutTypeArgumentsIsRefused() {
        assertThat(onlyFailureOf(NoTypeArgumentsTestCase.class))
                .hasMessageContainingAll("KafkaProducer has no type arguments", "key.serializer is not set");
    }

    @EmbeddedCluster
    static class NoTypeArgumentsTestCase {
        @Test
        @SuppressWarnings("rawtypes")
        void neverRuns(KafkaProducer producer) {}
    }

    @Test
    void kafkaClientOfAnEnsembleAloneIsRefused() {
        assertThat(onlyFailureOf(NoBrokersTestCase.class))
                .hasMessageContainingAll("KafkaProducer", "the cluster has no brokers");
    }

    @EmbeddedCluster(brokers = 0)
    static class NoBrokersTestCase {
        @Test
        void neverRuns(KafkaProducer<String, String> producer) {}
    }

    @Test
    void configThatCuratorDoesNotHaveIsRefused() {
        assertThat(onlyFailureOf(CuratorConfigTestCase.class))
                .hasMessageContainingAll("@ClientConfig: sessionTimeout (expected: one of", "sessionTimeoutMs");
    }

    @EmbeddedCluster(brokers = 0)
    static class CuratorConfigTestCase {
        @Test
        void neverRuns(@ClientConfig("sessionTimeout=1") CuratorFramework curator) {}
    }

    @Test
    void configOfWhatIsNoClientIsRefused() {
        assertThat(onlyFailureOf(ConfigOfClusterTestCase.class))
                .hasMessageContainingAll(
                        "@ClientConfig on ", "Cluster cluster", "expected: on a client, one of ", "Admin");
        assertThat(onlyFailureOf(ConfigOfUnmarkedFieldTestCase.class))
                .hasMessageContainingAll("@ClientConfig on ", ".producer", "expected: ", "@WorldResource");
        assertThat(onlyFailureOf(ConfigOfClusterFieldTestCase.class))
                .hasMessageContainingAll("@ClientConfig on ", ".cluster", "expected: on a client, one of ");
    }

    @EmbeddedCluster
    static class ConfigOfClusterTestCase {
        @Test
        void neverRuns(@ClientConfig("acks=1") Cluster cluster) {}
    }

    @EmbeddedCluster
    static class ConfigOfUnmarkedFieldTestCase {
        @ClientConfig("acks=1")
        private KafkaProducer<String, String> producer;

        @Test
        void neverRuns() {}
    }

    @EmbeddedCluster
    static class ConfigOfClusterFieldTestCase {
        @WorldResource
        @ClientConfig("acks=1")
        private Cluster cluster;

        @Test
        void neverRuns() {}
    }

    @Test
    void configThatZooKeepersClientDoesNotHaveIsRefused() {
        assertThat(onlyFailureOf(ZooKeeperConfigTestCase.class))
                .hasMessageContainingAll(
                        "@ClientConfig: request.timeout (expected: one of ",
                        "zookeeper.request.timeout",
                        "zookeeper.ssl.trustStore.location");
        assertThat(onlyFailureOf(ZooKeeperConfigOfCuratorTestCase.class))
                .hasMessageContainingAll("@ClientConfig: zookeeper.timeout (expected: one of ", "sessionTimeoutMs");
    }

    @EmbeddedCluster(brokers = 0)
    static class ZooKeeperConfigTestCase {
        @Test
        void neverRuns(@ClientConfig("request.timeout=1") ZooKeeper zooKeeper) {}
    }

    @EmbeddedCluster(brokers = 0)
    static class ZooKeeperConfigOfCuratorTestCase {
        @Test
        void neverRuns(@ClientConfig("zookeeper.timeout=1") CuratorFramework curator) {}
    }

    @Test
    void fieldOfAClassWithoutClusterIsRefused() {
        for (Class<?> testCase : List.of(FieldAloneTestCase.class, StaticFieldAloneTestCase.class)) {
            assertThat(onlyFailureOf(testCase))
                    .isInstanceOf(ExtensionConfigurationException.class)
                    .hasMessageContainingAll(
                            "@WorldResource on ",
                            "there is no cluster (expected: the annotation of a cluster on the class)");
        }
    }

    @Test
    void fieldForTheExtensionOfAnInstanceIsRefused() {
        assertThat(onlyFailureOf(ExtensionOfInstanceTestCase.class))
                .isInstanceOf(ExtensionConfigurationException.class)
                .hasMessageContainingAll("@WorldResource on ", "the instance was created without the cluster");
    }

    /** JUnit only knows this extension when the fields are filled. */
    static class ExtensionOfInstanceTestCase {
        @RegisterExtension
        private final ClusterExtension extension = new ClusterExtension(Cluster.builder());

        @WorldResource
        private Cluster cluster;

        @Test
        void neverRuns() {}
    }

    static class FieldAloneTestCase {
        @WorldResource
        private Cluster cluster;

        @Test
        void neverRuns() {}
    }

    static class StaticFieldAloneTestCase {
        @WorldResource
        private static Cluster cluster;

        @Test
        void neverRuns() {}
    }

    @Test
    void staticFieldThatParallelClassesShareIsRefused() {
        List<Throwable> failures = Runs.failures(Runs.inParallel(OneHeirTestCase.class, OtherHeirTestCase.class));
        assertThat(failures)
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure)
                        .isInstanceOf(ExtensionConfigurationException.class)
                        .hasMessageContainingAll(
                                "@WorldResource on ",
                                "HeirsTestCase.cluster",
                                "in parallel",
                                "expected: a field that is not static, or @Execution(SAME_THREAD)"));
        Runs.assertAllSucceeded(Runs.of(OneHeirTestCase.class, OtherHeirTestCase.class), 2);
    }

    @EmbeddedCluster
    abstract static class HeirsTestCase {
        @WorldResource
        private static Cluster cluster;

        @Test
        void hasItsCluster(Cluster own) {
            assertThat(cluster).isSameAs(own);
        }
    }

    static class OneHeirTestCase extends HeirsTestCase {}

    static class OtherHeirTestCase extends HeirsTestCase {}

    @Test
    void fieldOfAnotherTypeIsRefused() {
        assertThat(onlyFailureOf(WrongFieldTestCase.class))
                .isInstanceOf(ExtensionConfigurationException.class)
                .hasMessageContainingAll("@WorldResource", "text", "java.lang.String cannot be injected");
    }

    @EmbeddedCluster
    static class WrongFieldTestCase {
        @WorldResource
        private String text;

        @Test
        void neverRuns() {}
    }

    @Test
    void fieldThatHasAValueIsRefused() {
        assertThat(onlyFailureOf(FilledFieldTestCase.class))
                .hasMessageContainingAll("@WorldResource", "already has a value");
    }

    @EmbeddedCluster
    static class FilledFieldTestCase {
        private static final Cluster OTHER = Cluster.builder().start();

        @WorldResource
        private Cluster cluster = OTHER;

        @Test
        void neverRuns() {}

        @org.junit.jupiter.api.AfterAll
        static void close() {
            OTHER.close();
        }
    }
}

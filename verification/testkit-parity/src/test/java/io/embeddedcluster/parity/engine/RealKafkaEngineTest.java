package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TestkitException;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.parity.client.OfferedVersions;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults on three real Kafka brokers. */
@EmbeddedCluster(engine = "kafka", brokers = 3, topics = @Topic(name = "orders"))
class RealKafkaEngineTest {

    @Test
    void acknowledgedRecordsSurviveTheDeathOfTheirLeader(Cluster cluster, KafkaProducer<String, String> producer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "a coat")).get();
        Broker leader = cluster.leaderOf("orders", 0);

        leader.kill();
        cluster.await().leaderOf("orders", 0).isNot(leader);
        producer.send(new ProducerRecord<>("orders", "a hat")).get();
        leader.start();
        cluster.await().topic("orders").isFullyInSync();

        assertThat(cluster.records("orders"))
                .extracting(CommittedRecord::valueText)
                .contains(Optional.of("a coat"), Optional.of("a hat"));
        assertThat(cluster.check().isValid()).isTrue();
    }

    @Test
    void lostAcknowledgementMakesTheProducerRepeatItsRequest(
            Cluster cluster, @ClientConfig("request.timeout.ms=1000") KafkaProducer<String, String> producer)
            throws Exception {
        try (Fault lost = cluster.faults()
                .onEveryBroker()
                .request(KafkaRequest.PRODUCE)
                .topic("orders")
                .once()
                .dropResponse()) {
            producer.send(new ProducerRecord<>("orders", "a scarf")).get();
            assertThat(lost.timesFired()).isOne();
        }
        assertThat(cluster.records("orders"))
                .extracting(CommittedRecord::valueText)
                .containsOnlyOnce(Optional.of("a scarf"));
    }

    @Test
    void isolatedLeaderIsReplaced(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        Broker leader = cluster.leaderOf("orders", 0);
        try (Fault split = cluster.faults().isolate(leader)) {
            Broker next = cluster.await().leaderOf("orders", 0).isNot(leader);
            assertThat(next).isNotEqualTo(leader);
            assertThat(split.timesFired()).isPositive();
        }
        cluster.await().topic("orders").isFullyInSync();
        producer.send(new ProducerRecord<>("orders", "a glove")).get();
        assertThat(cluster.check().isValid()).isTrue();
    }

    @Test
    void pausedLeaderIsReplacedAndFollowsLater(Cluster cluster) {
        Broker leader = cluster.leaderOf("orders", 0);
        leader.pause();
        cluster.await().leaderOf("orders", 0).isNot(leader);
        leader.resume();
        cluster.await().topic("orders").isFullyInSync();
    }

    /** The hashes of these names are negative, and Kafka takes their absolute values. */
    @ParameterizedTest
    @ValueSource(strings = {"orders", "packing"})
    void coordinatorIsTheBrokerThatKafkaNames(String group, Cluster cluster) {
        Properties settings = cluster.clientProperties();
        settings.put("group.id", group);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
        }
        assertThat(cluster.coordinatorOf(group)).isEqualTo(cluster.group(group).coordinator());
    }

    @Test
    void toolPrintsTheSameVersionsForOurBrokers(Cluster cluster) throws Exception {
        try (Cluster ours =
                Cluster.builder().engine("embedded").kafkaVersion("4.4").start()) {
            assertThat(OfferedVersions.printedFor(ours).ranges())
                    .containsExactlyEntriesOf(
                            OfferedVersions.printedFor(cluster).ofServedApis().ranges());
        }
    }

    @Test
    void theOnlyListenerHasTheAddressesOfTheCluster(Cluster cluster) {
        assertThat(cluster.listener(SecurityProtocol.PLAINTEXT).clientProperties())
                .isEqualTo(cluster.clientProperties());
    }

    @Test
    void messageShowsWhyAServerDidNotStart() {
        ClusterBuilder builder =
                Cluster.builder().engine("kafka").brokerConfig("leader.imbalance.check.interval.seconds", "0");
        assertThatThrownBy(builder::start)
                .isInstanceOf(TestkitException.class)
                .hasMessageContaining("did not start; its last lines:")
                .hasMessageContaining("Invalid value 0 for configuration leader.imbalance.check.interval.seconds");
    }

    @Test
    void newerKafkaCannotUseAnEnsemble() {
        ClusterBuilder builder = Cluster.builder().engine("kafka").quorumConnectString("127.0.0.1:2181");
        assertThatThrownBy(builder::start)
                .isInstanceOf(TestkitException.class)
                .hasMessageContaining("This version of Kafka cannot use a ZooKeeper ensemble (expected: Kafka 3.9");
    }

    @Test
    void settingsOfZooKeeperAreRefused() {
        ClusterBuilder builder = Cluster.builder().engine("kafka").quorumConfig("tickTime", "1000");
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not ZooKeeper servers");
    }
}

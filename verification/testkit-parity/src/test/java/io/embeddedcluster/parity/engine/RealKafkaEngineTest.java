package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.CommittedRecord;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.engine.Engine;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.junit5.ClientConfig;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.parity.client.OfferedVersions;
import io.embeddedcluster.world.ClusterStateException;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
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
        Engine engine = ClusterParts.of(cluster).engine();
        assertThat(engine.waitLimit()).as("while a process is dead").isEqualTo(Engine.WAIT_LIMIT);
        leader.start();
        assertThat(engine.waitLimit()).as("while a process boots").isEqualTo(Engine.WAIT_LIMIT.plus(Engine.BOOT_LIMIT));
        cluster.await().topic("orders").isFullyInSync();
        assertThat(engine.waitLimit()).as("after the boot").isEqualTo(Engine.WAIT_LIMIT);
        int preferred = cluster.topic("orders").partition(0).replicas().get(0).broker();
        cluster.await()
                .until(
                        "the preferred replica leads",
                        () -> cluster.leaderOf("orders", 0).id() == preferred);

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

    /** {@code StoppedBrokerTest} demands the same of our brokers. */
    @Test
    void killedBrokerIsListedAsFenced(Cluster cluster) {
        Broker dead = cluster.broker(3);
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            dead.kill();
            cluster.await()
                    .until("broker-3 is fenced", () -> fencedAddresses(admin).equals(List.of(dead.address())));
            assertThat(admin.describeCluster()
                            .nodes()
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join())
                    .hasSize(2);

            dead.start();
            cluster.await()
                    .until("no broker is fenced", () -> fencedAddresses(admin).isEmpty());
        }
        cluster.await().topic("orders").isFullyInSync();
    }

    private static List<String> fencedAddresses(Admin admin) {
        return admin
                .describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .stream()
                .filter(Node::isFenced)
                .map(node -> node.host() + ":" + node.port())
                .toList();
    }

    @Test
    void pausedLeaderIsReplacedAndFollowsLater(Cluster cluster) {
        Broker leader = cluster.leaderOf("orders", 0);
        leader.pause();
        cluster.await().leaderOf("orders", 0).isNot(leader);
        leader.resume();
        cluster.await().topic("orders").isFullyInSync();
    }

    /** The topic has a partition on each broker, so the coordinator must also reach itself. */
    @Test
    void recordsHasCommittedTransactionsOnly(
            Cluster cluster, @ClientConfig("transactional.id=billing") KafkaProducer<String, String> producer) {
        cluster.createTopic(TopicSpec.of("bills", 3, 3));
        producer.initTransactions();
        abortAndCommit(producer, "bills", 3);

        assertThat(cluster.records("bills"))
                .extracting(CommittedRecord::valueText)
                .hasSize(3)
                .containsOnly(Optional.of("committed"));
        assertThat(cluster.allRecords("bills")).hasSize(6);
        try (Cluster existing = Builders.withDefaultSettings(
                        Cluster.builder().engine("existing").brokers(3),
                        Map.of("embeddedcluster.bootstrap.servers", cluster.bootstrapServers()))
                .topic(TopicSpec.of("refunds", 1, 3))
                .start()) {
            abortAndCommit(producer, "refunds", 1);

            assertThat(existing.records("refunds"))
                    .extracting(CommittedRecord::valueText)
                    .containsExactly(Optional.of("committed"));
            assertThat(existing.allRecords("refunds")).hasSize(2);
        }
    }

    private static void abortAndCommit(KafkaProducer<String, String> producer, String topic, int partitionCount) {
        for (String value : List.of("aborted", "committed")) {
            producer.beginTransaction();
            for (int partition = 0; partition < partitionCount; partition++) {
                producer.send(new ProducerRecord<>(topic, partition, null, value));
            }
            producer.flush();
            if (value.equals("aborted")) {
                producer.abortTransaction();
            } else {
                producer.commitTransaction();
            }
        }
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
                Cluster.builder().engine("kafka").quorum(1).brokerConfig("replica.fetch.wait.max.ms", "60000");
        assertThatThrownBy(builder::start)
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("did not start; its last lines:")
                .hasMessageContaining("replica.fetch.wait.max.ms");
    }

    @Test
    void newerKafkaCannotUseAnEnsemble() {
        ClusterBuilder builder = Cluster.builder().engine("kafka").quorumConnectString("127.0.0.1:2181");
        assertThatThrownBy(builder::start)
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("This version of Kafka cannot use a ZooKeeper ensemble (expected: Kafka 3.9");
    }

    @Test
    void settingsOfZooKeeperAreRefused() {
        ClusterBuilder builder = Cluster.builder().engine("kafka").quorumConfig("tickTime", "1000");
        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not ZooKeeper servers");
    }

    @Test
    void lostRecordWithoutAnEffectDoesNotPass(
            Cluster cluster,
            World world,
            @ClientConfig({"acks=1", "enable.idempotence=false"}) KafkaProducer<String, String> producer)
            throws Exception {
        cluster.createTopic(TopicSpec.of("hasty", 1, 3));
        cluster.await().topic("hasty").isFullyInSync();
        Effects<String> shipped = world.effects("shipped");
        producer.send(new ProducerRecord<>("hasty", "a coat")).get();
        cluster.await()
                .until(
                        "all replicas have the first record",
                        () -> !cluster.records("hasty").isEmpty());
        shipped.add("a coat");
        Broker leader = cluster.leaderOf("hasty", 0);
        Fault split = cluster.faults()
                .split(
                        Set.of(leader),
                        cluster.brokers().stream()
                                .filter(broker -> !broker.equals(leader))
                                .collect(Collectors.toSet()));
        try (split) {
            producer.send(new ProducerRecord<>("hasty", "a hat")).get();
            leader.kill();
            cluster.await().leaderOf("hasty", 0).isNot(leader);
        }
        leader.start();
        cluster.await().topic("hasty").isFullyInSync();

        assertThatThrownBy(() -> shipped.check().atLeastOnce("hasty"))
                .hasMessageContaining("lost records are unknown without a history");
    }
}

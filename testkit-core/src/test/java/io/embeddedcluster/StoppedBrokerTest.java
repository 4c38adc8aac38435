package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.Records;
import io.embeddedcluster.internal.kafka.wire.message.ProduceRequest;
import io.embeddedcluster.internal.kafka.wire.message.ProduceResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stopped broker still belongs to its cluster. */
@Timeout(60)
class StoppedBrokerTest {

    private static Cluster withOneStopped(ClusterBuilder builder) {
        Cluster cluster = builder.brokers(3)
                .brokerConfig("default.replication.factor", "3")
                .start();
        cluster.broker(3).kill();
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            cluster.await()
                    .until(
                            "the others know of the kill",
                            () -> cluster.controller().id() != 3
                                    && admin.describeCluster()
                                                    .nodes()
                                                    .toCompletionStage()
                                                    .toCompletableFuture()
                                                    .join()
                                                    .size()
                                            == 2);
        }
        return cluster;
    }

    private static KafkaProducer<String, String> transactional(Cluster cluster) {
        Properties properties = cluster.clientProperties();
        properties.setProperty("transactional.id", "shop");
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static void order(KafkaProducer<String, String> producer) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", "a coat"));
        producer.commitTransaction();
    }

    @Test
    void newTopicsGetAReplicaOnAStoppedBrokerOnlyIfTheyNeedIt() throws Exception {
        try (Cluster cluster = withOneStopped(Cluster.builder());
                Admin admin = Admin.create(cluster.clientProperties())) {
            admin.createTopics(List.of(new NewTopic("wide", 2, (short) 3), new NewTopic("narrow", 4, (short) 2)))
                    .all()
                    .get();
            admin.createPartitions(Map.of("wide", NewPartitions.increaseTo(3)))
                    .all()
                    .get();
            cluster.createTopic(TopicSpec.of("own", 1, 3));

            assertThat(cluster.topic("wide").partitions())
                    .hasSize(3)
                    .allSatisfy(partition -> assertThat(partition.replicas())
                            .extracting(ReplicaView::broker)
                            .hasSize(3)
                            .endsWith(3));
            assertThat(cluster.topic("narrow").partitions())
                    .noneMatch(partition -> partition.replicas().stream().anyMatch(replica -> replica.broker() == 3));
            assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("wider", 1, (short) 4)))
                            .all()
                            .get())
                    .hasMessageContaining("only 3 broker(s) are registered");
            cluster.broker(3).start();
            cluster.await().topic("wide").isFullyInSync();
        }
    }

    @Test
    void transactionsThatBeganWithoutOneBrokerSurviveTheDeathOfAnother() {
        try (Cluster cluster = withOneStopped(Cluster.builder());
                KafkaProducer<String, String> producer = transactional(cluster)) {
            order(producer);
            cluster.broker(3).start();
            cluster.await().topic("__transaction_state").isFullyInSync();
            cluster.broker(1).kill();

            order(producer);

            assertThat(cluster.topic("orders").partition(0).replicas()).hasSize(3);
            assertThat(cluster.records("orders")).hasSize(2);
        }
    }

    @Test
    void aStoppedBrokerIsListedAsFencedAlsoByBrokersThatHaveNotSeenItRun() {
        try (Cluster cluster = withOneStopped(Cluster.builder())) {
            awaitFenced(cluster, cluster.broker(3).address());

            List<Broker> others = List.of(cluster.broker(1), cluster.broker(2));
            others.forEach(Broker::shutdown);
            others.forEach(Broker::start);
            awaitFenced(cluster, cluster.broker(3).address());

            cluster.broker(3).start();
            awaitFenced(cluster);
        }
    }

    private static void awaitFenced(Cluster cluster, String... addresses) {
        Awaitility.await("the fenced brokers")
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(fencedAddresses(cluster)).containsExactly(addresses));
    }

    private static List<String> fencedAddresses(Cluster cluster) throws Exception {
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            return admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes().get().stream()
                    .filter(node -> node.isFenced())
                    .map(node -> node.host() + ":" + node.port())
                    .toList();
        }
    }

    @Test
    void aReleaseWithZooKeeperCountsOnlyRunningBrokers() {
        try (Cluster cluster = withOneStopped(Cluster.builder().kafkaVersion("3.9"));
                Admin admin = Admin.create(cluster.clientProperties())) {
            assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("wide", 1, (short) 3)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidReplicationFactorException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 12})
    void aFollowerSendsATransactionalProducerToTheLeader(int version) throws IOException {
        try (Cluster cluster = Cluster.builder()
                        .brokers(2)
                        .topic(TopicSpec.of("orders", 1, 2))
                        .start();
                KafkaProducer<String, String> producer = transactional(cluster)) {
            order(producer);
            ProduceRequest request = new ProduceRequest()
                    .transactionalId("shop")
                    .acks((short) -1)
                    .timeoutMs(1_000);
            RecordBatch batch = new RecordBatchBuilder()
                    .add(0, null, "a hat")
                    .producer(0, (short) 0, 1)
                    .transactional()
                    .build();
            request.topicData()
                    .add(new ProduceRequest.TopicProduceData()
                            .name("orders")
                            .partitionData(List.of(new ProduceRequest.PartitionProduceData()
                                    .index(0)
                                    .records(Records.of(batch.bytes())))));
            String follower =
                    cluster.broker(3 - cluster.leaderOf("orders", 0).id()).address();

            ProduceResponse response =
                    RawRequest.send(follower, ApiKey.PRODUCE, version, request, ProduceResponse.TYPE);

            assertThat(ErrorCode.of(response.responses()
                            .get(0)
                            .partitionResponses()
                            .get(0)
                            .errorCode()))
                    .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
    }
}

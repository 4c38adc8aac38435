package io.embeddedcluster.parity.engine;

import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.TopicSpec;
import io.embeddedcluster.Traffic;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Zones, restarts and throttled reassignments have the same consequences on our brokers and on real brokers. */
@Tag("comparison")
@Timeout(300)
@ParameterizedClass
@ValueSource(strings = {"embedded", "kafka"})
class ProductionParityTest {

    /** Also the most that a follower gets in one fetch. */
    private static final int RECORD_BYTES = 10_000;

    private static Cluster cluster;
    private static Admin admin;

    @Parameter
    String engine;

    @BeforeParameterizedClassInvocation
    static void start(String engine) {
        cluster = Cluster.builder()
                .engine(engine)
                .brokers(3)
                .quorum(3)
                .zones(3)
                .brokerConfig("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector")
                .brokerConfig("replica.fetch.max.bytes", String.valueOf(RECORD_BYTES))
                .topic(TopicSpec.of("orders", 3, 3).withConfig("min.insync.replicas", "2"))
                .start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterParameterizedClassInvocation
    static void close() {
        admin.close();
        cluster.close();
    }

    @AfterEach
    void awaitRecovery() {
        cluster.await().isRecovered();
    }

    private static <T> T get(KafkaFuture<T> answer) throws Exception {
        return answer.get(60, TimeUnit.SECONDS);
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what).pollInSameThread().atMost(Duration.ofMinutes(1)).until(condition);
    }

    /** A leader that is cut off still answers fetches, so only new metadata leads the consumer away from it. */
    private static Traffic traffic() {
        return cluster.traffic("orders")
                .producerConfig(Map.of("request.timeout.ms", 1_000))
                .consumerConfig(Map.of("metadata.max.age.ms", 1_000, "auto.offset.reset", "earliest"))
                .recordsPerSecond(100)
                .start();
    }

    private static void fill(String topic, int recordCount) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(cluster.clientProperties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < recordCount; i++) {
                producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES]))
                        .get(60, TimeUnit.SECONDS);
            }
        }
    }

    private static void alter(ConfigResource resource, String name, String value, AlterConfigOp.OpType type)
            throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, value), type);
        get(admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
    }

    private static Optional<ConfigEntry> entry(ConfigResource resource, String name) throws Exception {
        return Optional.ofNullable(get(admin.describeConfigs(List.of(resource)).all())
                .get(resource)
                .get(name));
    }

    private static void set(ConfigResource resource, String name, String value) throws Exception {
        alter(resource, name, value, AlterConfigOp.OpType.SET);
        await(
                name + " is set",
                () -> entry(resource, name)
                        .filter(set -> value.equals(set.value()))
                        .isPresent());
    }

    private static ConfigResource configOf(int broker) {
        return new ConfigResource(BROKER, String.valueOf(broker));
    }

    @Test
    void clientsSeeTheRacksAndAConsumerReadsInItsZone() throws Exception {
        assertThat(get(admin.describeCluster().nodes()))
                .extracting(node -> node.id() + node.rack())
                .containsExactlyInAnyOrder("1a", "2b", "3c");
        cluster.createTopic(TopicSpec.of("near", 1, 3));
        fill("near", 1);
        Broker follower = cluster.broker(cluster.leaderOf("near", 0).id() % 3 + 1);
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("client.rack", follower.zone().rack(), "auto.offset.reset", "earliest"));
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition("near", 0)));

            await("the consumer reads from " + follower, () -> {
                consumer.poll(Duration.ofMillis(100));
                return consumer.metrics().values().stream()
                        .filter(metric -> metric.metricName().name().equals("preferred-read-replica"))
                        .anyMatch(metric -> metric.metricValue().equals(follower.id()));
            });
        }
    }

    @Test
    void trafficSurvivesAZoneThatDiesIsCutOffOrLags() {
        Zone zone = cluster.broker(cluster.quorumLeader().id()).zone();
        try (Traffic traffic = traffic()) {
            zone.kill();
            traffic.awaitProgress();
            zone.start();
            cluster.await().isRecovered();
            try (Fault _ = cluster.faults().isolate(zone)) {
                traffic.awaitProgress();
            }
            cluster.await().isRecovered();
            try (Fault _ = cluster.faults().lag(zone, Duration.ofMillis(20))) {
                traffic.awaitProgress();
            }

            traffic.stop().check().nothingLost().nothingDoubled().inOrderPerKey();
        }
    }

    @Test
    void trafficSurvivesARollingRestart() {
        try (Traffic traffic = traffic()) {
            cluster.rollingRestart();
            traffic.awaitProgress();

            traffic.stop()
                    .check()
                    .nothingFailed()
                    .nothingLost()
                    .nothingDoubled()
                    .inOrderPerKey();
        }
    }

    @Test
    void aRestartChangesTheFileOfOneBroker() throws Exception {
        cluster.broker(2).restart(Map.of("message.max.bytes", "50000"));

        assertThat(entry(configOf(2), "message.max.bytes").orElseThrow())
                .returns("50000", ConfigEntry::value)
                .returns(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG, ConfigEntry::source);
        assertThat(entry(configOf(1), "message.max.bytes").orElseThrow().isDefault())
                .isTrue();
    }

    @Test
    void realBrokersRefuseAnUpgradeAndAFurtherBroker() {
        assumeFalse(cluster.supports(EngineCapability.UPGRADE), "our brokers serve both calls");

        assertThatThrownBy(() -> cluster.rollingUpgrade("4.4"))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContainingAll(engine, "UPGRADE");
        assertThatThrownBy(() -> cluster.addBroker(Map.of("broker.rack", "a")))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContainingAll(engine, "ADD_BROKER");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "leader.replication.throttled.rate",
                "follower.replication.throttled.rate",
                "replica.alter.log.dirs.io.max.bytes.per.second"
            })
    void aBrokerShowsARateOnlyWhileItIsSet(String name) throws Exception {
        set(configOf(1), name, "1000");
        assertThat(entry(configOf(1), name).orElseThrow())
                .returns(ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG, ConfigEntry::source)
                .returns(ConfigEntry.ConfigType.LONG, ConfigEntry::type)
                .returns(false, ConfigEntry::isReadOnly);
        assertThatThrownBy(() -> alter(configOf(1), name, "-1", AlterConfigOp.OpType.SET))
                .hasCauseInstanceOf(InvalidRequestException.class);

        alter(configOf(1), name, "", AlterConfigOp.OpType.DELETE);
        await(name + " is gone", () -> entry(configOf(1), name).isEmpty());
    }

    /** The move copies 30 records. A leader may send 11 seconds of its quota at once, and each side may exceed it by one fetch. */
    @ParameterizedTest
    @ValueSource(strings = {"leader", "follower"})
    void aThrottledMoveTakesItsTime(String side) throws Exception {
        String topic = "moved-by-" + side;
        cluster.createTopic(TopicSpec.of(topic, 1, 1));
        fill(topic, 30);
        int from = cluster.leaderOf(topic, 0).id();
        int to = from % 3 + 1;
        int throttled = side.equals("leader") ? from : to;
        String rate = side + ".replication.throttled.rate";
        set(new ConfigResource(TOPIC, topic), side + ".replication.throttled.replicas", "0:" + throttled);
        set(configOf(throttled), rate, String.valueOf(2 * RECORD_BYTES));

        long beginNanos = System.nanoTime();
        get(admin.alterPartitionReassignments(
                        Map.of(new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(List.of(to)))))
                .all());
        await(
                "the move has ended",
                () -> get(admin.listPartitionReassignments().reassignments()).isEmpty());
        Duration time = Duration.ofNanos(System.nanoTime() - beginNanos);

        assertThat(time).isGreaterThan(Duration.ofSeconds(side.equals("leader") ? 2 : 12));
        assertThat(cluster.records(topic)).hasSize(30);
        alter(configOf(throttled), rate, "", AlterConfigOp.OpType.DELETE);
    }
}

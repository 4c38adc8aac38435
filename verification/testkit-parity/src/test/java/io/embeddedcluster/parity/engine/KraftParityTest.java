package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.QuorumNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The same tests pass on our brokers and on a real KRaft cluster: what {@code Admin} sees, a pasted config, and an error for one partition. */
@Tag("comparison")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KraftParityTest {

    private static final Map<String, String> PASTED = Map.of(
            "process.roles", "broker,controller",
            "controller.listener.names", "CONTROLLER",
            "inter.broker.listener.name", "PLAINTEXT",
            "num.io.threads", "2",
            "socket.send.buffer.bytes", "65536",
            "group.coordinator.rebalance.protocols", "classic");

    private final Map<String, Cluster> clusters = new TreeMap<>();

    @BeforeAll
    void start() throws Exception {
        for (String engine : engines()) {
            ClusterBuilder builder = Cluster.builder().engine(engine).brokers(2).quorum(3);
            PASTED.forEach(builder::brokerConfig);
            clusters.put(engine, builder.start());
            try (Admin admin = admin(engine)) {
                admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1), 1, List.of(1)))))
                        .all()
                        .get();
            }
        }
    }

    @AfterAll
    void close() {
        clusters.values().forEach(Cluster::close);
    }

    static List<String> engines() {
        return List.of("embedded", "kafka");
    }

    private Admin admin(String engine) {
        return Admin.create(clusters.get(engine).clientProperties());
    }

    @Test
    void featuresAreTheSame() throws Exception {
        try (Admin ours = admin("embedded");
                Admin real = admin("kafka")) {
            FeatureMetadata expected = real.describeFeatures().featureMetadata().get();
            FeatureMetadata actual = ours.describeFeatures().featureMetadata().get();

            assertThat(actual.finalizedFeatures())
                    .containsKey("metadata.version")
                    .isEqualTo(expected.finalizedFeatures());
            assertThat(actual.supportedFeatures()).isEqualTo(expected.supportedFeatures());
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void tuningIsShownAndTheProtocolsOfGroupsAreObeyed(String engine) throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = admin(engine);
                KafkaConsumer<String, String> consumer =
                        consumer(engine, Map.of("group.id", "billing", "group.protocol", "consumer"))) {
            Config shown = admin.describeConfigs(List.of(broker)).all().get().get(broker);
            assertThat(List.of("num.io.threads", "socket.send.buffer.bytes", "group.coordinator.rebalance.protocols"))
                    .allSatisfy(name -> assertThat(shown.get(name).value()).isEqualTo(PASTED.get(name)));

            consumer.subscribe(List.of("orders"));
            assertThatThrownBy(() -> consumer.poll(Duration.ofMinutes(1)))
                    .isInstanceOf(UnsupportedVersionException.class);
            assertThatThrownBy(() -> admin.describeStreamsGroups(List.of("counter"))
                            .all()
                            .get())
                    .hasCauseInstanceOf(UnsupportedVersionException.class);
        }
    }

    private KafkaConsumer<String, String> consumer(String engine, Map<String, String> more) {
        Properties settings = clusters.get(engine).clientProperties();
        settings.putAll(more);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    @ParameterizedTest
    @MethodSource("engines")
    void eachBrokerIsNamedAsTheController(String engine) {
        Set<Integer> named = new TreeSet<>();
        try (Admin admin = admin(engine)) {
            soon(() -> {
                named.add(admin.describeCluster().controller().get().id());
                assertThat(named).containsExactly(1, 2);
            });
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void errorHitsOnlyItsPartition(String engine) throws Exception {
        Cluster cluster = clusters.get(engine);
        Properties settings = cluster.clientProperties();
        settings.putAll(Map.of("linger.ms", "30000", "enable.idempotence", "false"));
        try (KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer = consumer(engine, Map.of("auto.offset.reset", "earliest"))) {
            cluster.faults()
                    .onEveryBroker()
                    .request(KafkaRequest.PRODUCE)
                    .partition("orders", 1)
                    .once()
                    .answer(KafkaError.POLICY_VIOLATION);
            List<Future<RecordMetadata>> sent = sendToBoth(producer, "first");
            assertThat(sent.get(0).get().offset()).isZero();
            assertThatThrownBy(sent.get(1)::get).hasCauseInstanceOf(PolicyViolationException.class);

            consumer.assign(List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1)));
            assertThat(read(consumer)).containsExactly("0 first");
            try (Fault refusal = cluster.faults()
                    .onEveryBroker()
                    .request(KafkaRequest.FETCH)
                    .partition("orders", 1)
                    .answer(KafkaError.UNKNOWN_LEADER_EPOCH)) {
                soon(() -> assertThat(consumer.poll(Duration.ofMillis(50)).isEmpty() && refusal.timesFired() > 0)
                        .isTrue());
                sendToBoth(producer, "second");
                assertThat(read(consumer)).containsExactly("0 second");
            }
            assertThat(read(consumer)).containsExactly("1 second");
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void errorHitsOnlyTheSearchForItsCoordinator(String engine) throws Exception {
        try (Admin admin = admin(engine);
                Fault _ = clusters.get(engine)
                        .faults()
                        .onEveryBroker()
                        .request(KafkaRequest.FIND_COORDINATOR)
                        .group("hit")
                        .answer(KafkaError.GROUP_AUTHORIZATION_FAILED)) {
            var offsets = admin.listConsumerGroupOffsets(
                    Map.of("hit", new ListConsumerGroupOffsetsSpec(), "spared", new ListConsumerGroupOffsetsSpec()));

            assertThatThrownBy(offsets.partitionsToOffsetAndMetadata("hit")::get)
                    .hasCauseInstanceOf(GroupAuthorizationException.class);
            assertThat(offsets.partitionsToOffsetAndMetadata("spared").get()).isEmpty();
        }
    }

    private static List<Future<RecordMetadata>> sendToBoth(KafkaProducer<String, String> producer, String value) {
        List<Future<RecordMetadata>> sent = Stream.of(0, 1)
                .map(partition -> producer.send(new ProducerRecord<>("orders", partition, "key", value)))
                .toList();
        producer.flush();
        return sent;
    }

    private static List<String> read(KafkaConsumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        consumer.poll(Duration.ofMinutes(1)).forEach(record -> values.add(record.partition() + " " + record.value()));
        return values;
    }

    @ParameterizedTest
    @MethodSource("engines")
    @Order(Order.DEFAULT + 1)
    void stoppedBrokerIsUnregistered(String engine) throws Exception {
        clusters.get(engine).broker(2).shutdown();
        try (Admin admin = admin(engine)) {
            DescribeClusterOptions withFenced = new DescribeClusterOptions().includeFencedBrokers(true);
            soon(() -> assertThat(admin.describeCluster(withFenced).nodes().get())
                    .filteredOn(Node::isFenced)
                    .extracting(Node::id)
                    .containsExactly(2));

            admin.unregisterBroker(2).all().get();

            soon(() -> assertThat(admin.describeCluster(withFenced).nodes().get())
                    .extracting(Node::id)
                    .containsExactly(1));
            assertThatThrownBy(() -> admin.unregisterBroker(2).all().get())
                    .hasCauseInstanceOf(BrokerIdNotRegisteredException.class);
            assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("wide", 1, (short) 2)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidReplicationFactorException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    @Order(Order.DEFAULT + 2)
    void quorumHasAllVotersAndFollowsItsLeader(String engine) {
        Cluster cluster = clusters.get(engine);
        try (Admin admin = admin(engine)) {
            QuorumNode first = cluster.quorumLeader();
            soon(() -> assertQuorum(admin, cluster));

            first.kill();

            soon(() -> {
                assertThat(cluster.quorumLeader()).isNotEqualTo(first);
                assertQuorum(admin, cluster);
            });
        }
    }

    private static void assertQuorum(Admin admin, Cluster cluster) throws Exception {
        QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();

        assertThat(quorum.leaderId()).isEqualTo(10_000 + cluster.quorumLeader().id());
        assertThat(quorum.voters())
                .extracting(QuorumInfo.ReplicaState::replicaId)
                .containsExactlyInAnyOrder(10_001, 10_002, 10_003);
        assertThat(quorum.nodes()).containsOnlyKeys(10_001, 10_002, 10_003);
        assertThat(quorum.observers())
                .extracting(QuorumInfo.ReplicaState::replicaId)
                .contains(1);
    }

    /** During an election, the cluster has no leader to return. */
    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(ClusterStateException.class)
                .untilAsserted(assertion);
    }
}

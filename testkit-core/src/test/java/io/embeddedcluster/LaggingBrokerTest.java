package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.kafka.fixture.RawRequest;
import io.embeddedcluster.internal.kafka.wire.ApiKey;
import io.embeddedcluster.internal.kafka.wire.message.MetadataRequest;
import io.embeddedcluster.internal.kafka.wire.message.MetadataResponse;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Brokers that describe the cluster as it was a moment ago. */
@Timeout(60)
class LaggingBrokerTest {

    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(2)
                .quorum(1)
                .topic(TopicSpec.of("orders", 1, 2))
                .start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static Admin admin() {
        return Admin.create(settings());
    }

    private static Properties settings() {
        Properties settings = cluster.clientProperties();
        settings.put("client.id", "shop");
        return settings;
    }

    private static void create(Admin admin, String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    private static Throwable failureOfDescribe(Admin admin, String topic) {
        return catchThrowable(
                () -> admin.describeTopics(List.of(topic)).allTopicNames().get());
    }

    @Test
    void newTopicIsUnknownUntilTheFaultEnds() throws Exception {
        try (Admin admin = admin()) {
            try (Fault stale = cluster.faults().onEveryBroker().staleMetadata()) {
                create(admin, "payments");

                assertThat(failureOfDescribe(admin, "payments"))
                        .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
                assertThatThrownBy(() -> admin.describeConfigs(
                                        List.of(new ConfigResource(ConfigResource.Type.TOPIC, "payments")))
                                .all()
                                .get())
                        .hasCauseInstanceOf(UnknownTopicOrPartitionException.class);
                assertThat(admin.listTopics().names().get()).contains("orders").doesNotContain("payments");
                cluster.await()
                        .until(
                                "the fault fires",
                                () -> failureOfDescribe(admin, "payments") != null && stale.timesFired() > 0);
            }
            cluster.await().until("the topic is known", () -> failureOfDescribe(admin, "payments") == null);
        }
    }

    @Test
    void brokerNamesTheOldLeader() throws Exception {
        cluster.replicaSet("orders", 0).awaitInSync();
        Broker old = cluster.leaderOf("orders", 0);
        Broker other = cluster.broker(3 - old.id());
        try (Fault stale = cluster.faults().on(other).staleMetadata()) {
            old.shutdown();
            cluster.await()
                    .until(
                            "the other broker leads",
                            () -> cluster.leaderOf("orders", 0).equals(other));

            assertThat(namedLeader(other)).isEqualTo(old.id());
            assertThat(stale.timesFired()).isOne();
        }
        assertThat(namedLeader(other)).isEqualTo(other.id());
        old.start();
        cluster.replicaSet("orders", 0).awaitInSync();
    }

    private static int namedLeader(Broker asked) throws Exception {
        MetadataRequest request =
                new MetadataRequest().topics(List.of(new MetadataRequest.MetadataRequestTopic().name("orders")));
        return RawRequest.send(asked.address(), ApiKey.METADATA, 12, request, MetadataResponse.TYPE)
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .leaderId();
    }

    @Test
    void namedFaultAtACreationEndsByItself() throws Exception {
        try (World world = World.of(cluster);
                Admin creator = admin()) {
            Fault stale = world.faults()
                    .at("CREATE_TOPICS of topic invoices by client shop")
                    .inject("stale-metadata");

            create(creator, "invoices");

            cluster.await().until("the creator finds the topic", () -> failureOfDescribe(creator, "invoices") == null);
            assertThat(stale.timesFired()).isOne();
            assertThat(cluster.journal().entries().toString()).contains("stale metadata at [broker-1, broker-2]");
        }
    }

    @Test
    void producerGetsOverTheNamedFault() throws Exception {
        cluster.replicaSet("orders", 0).awaitInSync();
        try (World world = World.of(cluster);
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer())) {
            Fault stale =
                    world.faults().at("PRODUCE of topic orders by client shop").inject("stale-metadata");

            producer.send(new ProducerRecord<>("orders", "a coat")).get();

            assertThat(stale.timesFired()).isOne();
            assertThat(cluster.records("orders")).hasSize(1);
        }
        cluster.await()
                .until("both brokers run", () -> cluster.brokers().stream().allMatch(Broker::isRunning));
        cluster.replicaSet("orders", 0).awaitInSync();
    }

    @Test
    void quorumNodeHasNoMetadataOfKafka() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.faults().onEveryQuorumNode().staleMetadata())
                .withMessage("quorum-1 is not a broker");
    }
}

package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ShareGroupView;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaError;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a test sees of a share group. Each test begins with the records a, b and c in one batch. */
@Timeout(120)
@EmbeddedCluster(
        topics = @Topic(name = "orders"),
        lifetime = Lifetime.METHOD,
        history = true,
        brokerConfig = "group.share.record.lock.duration.ms=3600000")
class ShareGroupTest {
    private static final Duration POLL = Duration.ofSeconds(30);
    private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, "g");

    @BeforeEach
    void order(@ClientConfig("linger.ms=60000") KafkaProducer<String, String> shop) {
        List.of("a", "b", "c").forEach(order -> shop.send(new ProducerRecord<>("orders", order)));
        shop.flush();
    }

    private static List<ConsumerRecord<String, String>> take(ShareConsumer<String, String> consumer) {
        consumer.subscribe(List.of("orders"));
        return consumer.poll(POLL).records(new TopicPartition("orders", 0));
    }

    @Test
    void viewAndReportShowTheLocksAndTheLag(
            Cluster cluster,
            @ClientConfig({"group.id=g", "client.id=x", "share.acknowledgement.mode=explicit"})
                    ShareConsumer<String, String> consumer) {
        List<ConsumerRecord<String, String>> orders = take(consumer);
        consumer.acknowledge(orders.get(1));
        consumer.commitSync();

        ShareGroupView group = cluster.shareGroup("g");
        assertThat(group.partitions()).containsExactly(new ShareGroupView.Partition("orders", 0, 0, 2));
        assertThat(group.locks())
                .hasToString("[x holds orders-0 offsets=0..0 delivery=1, x holds orders-0 offsets=2..2 delivery=1]");

        assertThatThrownBy(() -> cluster.await()
                        .atMost(Duration.ofMillis(1))
                        .shareGroup("g")
                        .hasNoLag())
                .hasMessageContainingAll("share group g Stable", "members=[x] lag=2", "x holds orders-0 offsets=2..2");
        assertThatThrownBy(() -> cluster.group("g")).hasMessageContaining("(expected: a call of shareGroup(\"g\"))");
        assertThat(cluster.groups()).isEmpty();

        consumer.acknowledge(orders.get(0));
        consumer.acknowledge(orders.get(2), AcknowledgeType.REJECT);
        consumer.commitSync();
        cluster.await().shareGroup("g").hasNoLag();

        assertThat(cluster.history().findings()).isEmpty();
    }

    @Test
    void checkOfEffectsNamesTheAcceptance(
            Cluster cluster,
            World world,
            @ClientConfig({"group.id=g", "client.id=x"}) KafkaShareConsumer<String, String> consumer) {
        Effects<String> shipped = world.effects("shipped");
        List<ConsumerRecord<String, String>> orders = take(consumer);
        consumer.commitSync();
        orders.subList(0, 2).forEach(order -> shipped.add(order.value()));

        assertThatThrownBy(() -> shipped.check().atLeastOnce("orders"))
                .hasMessageFindingMatch(
                        "\"c\" was never shipped: at \\d+ ms consumer x acquired offset 2 of orders-0, and accepted it at \\d+ ms; so share group g never gets it again");

        shipped.add("c");
        shipped.check().happenedOnceFor("orders");
    }

    @Test
    void lockEndsBeforeTheAcknowledgement(
            Cluster cluster,
            World world,
            @ClientConfig({"group.id=g", "client.id=x"}) KafkaShareConsumer<String, String> consumer) {
        Fault fault = world.faults()
                .at("SHARE_FETCH of topic orders by client x")
                .onCall(1)
                .inject("end-locks");
        take(consumer);

        assertThat(take(consumer)).hasSize(3);
        assertThat(fault.timesFired()).isOne();
        assertThat(cluster.history().findings())
                .singleElement()
                .extracting(Finding::story)
                .asString()
                .contains("share group g got 3 records again", "acquired it again (delivery 2)");
    }

    @Test
    void faultSelectsAnAcknowledgementByItsGroupAndTopic(
            Cluster cluster, @ClientConfig("group.id=g") KafkaShareConsumer<String, String> consumer) {
        take(consumer);
        Fault fault = cluster.faults()
                .onEveryBroker()
                .request(KafkaRequest.SHARE_ACKNOWLEDGE)
                .group("g")
                .topic("orders")
                .once()
                .answer(KafkaError.SHARE_SESSION_NOT_FOUND);

        assertThat(consumer.commitSync().values()).singleElement().matches(Optional::isPresent);
        assertThat(cluster.history().operations())
                .filteredOn(each -> each.function().equals("acknowledge"))
                .singleElement()
                .extracting(Operation::detail)
                .asString()
                .startsWith("error=SHARE_SESSION_NOT_FOUND group=g ")
                .endsWith("offsets=0..2 type=accept");
        assertThat(fault.timesFired()).isOne();
    }

    @Test
    void pausedOrKilledInstanceLosesItsLocksAndItsMembership(Cluster cluster, World world, Admin admin)
            throws Exception {
        set(admin, "earliest");
        Application workers = world.application("worker", 1, instance -> {
            Properties settings = new Properties();
            settings.putAll(instance.properties());
            settings.put("group.id", "g");
            KafkaShareConsumer<String, String> consumer =
                    new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            take(consumer);
            return () -> consumer.close(Duration.ZERO);
        });
        assertThat(cluster.shareGroup("g").locks()).isNotEmpty();

        workers.instance(1).pause();
        assertAbandoned(cluster);

        workers.instance(1).kill();
        workers.instance(1).start();
        assertThat(cluster.shareGroup("g").lockOf("orders", 0, 0))
                .map(ShareGroupView.Lock::deliveryCount)
                .contains(2);

        workers.instance(1).kill();
        assertAbandoned(cluster);
    }

    private static void assertAbandoned(Cluster cluster) {
        assertThat(cluster.shareGroup("g").locks()).isEmpty();
        assertThat(cluster.shareGroup("g").members()).isEmpty();
    }

    private static void set(Admin admin, String reset) throws Exception {
        ConfigEntry entry = new ConfigEntry("share.auto.offset.reset", reset);
        admin.incrementalAlterConfigs(Map.of(GROUP, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    @Test
    void oldBrokersAreRefused() {
        assertThat(Runs.failures(Runs.of(OldBrokersTestCase.class)))
                .singleElement()
                .asString()
                .contains("the brokers have no share groups");
    }

    @EmbeddedCluster(kafkaVersion = "4.0")
    static class OldBrokersTestCase {
        @Test
        void test(KafkaShareConsumer<String, String> consumer) {}
    }

    @Test
    void nextClassOfASharedClusterFindsNeitherTheGroupNorItsConfigs() {
        Runs.assertAllSucceeded(Runs.of(OneTestCase.class, OtherTestCase.class), 2);
    }

    @EmbeddedCluster(lifetime = Lifetime.SHARED, topics = @Topic(name = "orders"))
    static class OneTestCase {
        @Test
        void test(Cluster cluster, Admin admin, @ClientConfig("group.id=h") KafkaShareConsumer<String, String> consumer)
                throws Exception {
            assertThat(admin.listGroups().all().get()).isEmpty();
            assertThat(admin.describeConfigs(List.of(GROUP))
                            .all()
                            .get()
                            .get(GROUP)
                            .get("share.auto.offset.reset")
                            .value())
                    .isEqualTo("latest");

            set(admin, "earliest");
            consumer.subscribe(List.of("orders"));
            consumer.poll(Duration.ZERO);
            cluster.await().shareGroup("h").hasMembers(1);
        }
    }

    static class OtherTestCase extends OneTestCase {}
}

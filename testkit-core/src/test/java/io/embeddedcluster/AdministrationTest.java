package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests that applications send with Kafka's administration client. */
@Timeout(30)
class AdministrationTest {

    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(3)
                .quorum(1)
                .brokerConfig("log.retention.hours", "2")
                .topic("configured", 1)
                .topic("grows", 1)
                .topic("shrinks", 1)
                .start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterAll
    static void close() {
        admin.close();
        cluster.close();
    }

    @Test
    void configsOfATopicAreSetShownAndDeleted() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "configured");
        assertThat(config(topic).get("retention.ms"))
                .returns("7200000", ConfigEntry::value)
                .returns(
                        ConfigEntry.ConfigSource.DEFAULT_CONFIG,
                        ConfigEntry::source); // as in Kafka, because the broker's default is in hours

        alter(topic, new AlterConfigOp(new ConfigEntry("retention.ms", "1000"), OpType.SET));
        alter(topic, new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), OpType.APPEND));

        // Any broker answers, and may learn of the change later.
        await().untilAsserted(() -> {
            assertThat(config(topic).get("retention.ms"))
                    .returns("1000", ConfigEntry::value)
                    .returns(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, ConfigEntry::source);
            assertThat(config(topic).get("cleanup.policy").value()).isEqualTo("delete,compact");
        });

        alter(topic, new AlterConfigOp(new ConfigEntry("retention.ms", ""), OpType.DELETE));
        await().untilAsserted(() ->
                assertThat(config(topic).get("retention.ms").value()).isEqualTo("7200000"));
        assertThatThrownBy(() -> alter(topic, new AlterConfigOp(new ConfigEntry("retention.ms", "soon"), OpType.SET)))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("soon");
    }

    @Test
    void configsOfABrokerAreShown() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "2");

        assertThat(config(broker).get("log.retention.hours"))
                .returns("2", ConfigEntry::value)
                .returns(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG, ConfigEntry::source);
    }

    @Test
    void brokerConfigsAreTheDefaultsOfTopics() throws Exception {
        ConfigResource allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        ConfigResource oneBroker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        cluster.createTopic(TopicSpec.of("small", 1, 3));
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            ProducerRecord<String, String> large = new ProducerRecord<>("small", "x".repeat(2_000));
            get(producer.send(large));

            alter(allBrokers, new AlterConfigOp(new ConfigEntry("message.max.bytes", "1000"), OpType.SET));

            await().untilAsserted(() -> assertThatThrownBy(() -> get(producer.send(large)))
                    .hasCauseInstanceOf(RecordTooLargeException.class));
            await().untilAsserted(() -> assertThat(config(oneBroker).get("message.max.bytes"))
                    .returns("1000", ConfigEntry::value)
                    .returns(ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, ConfigEntry::source));

            alter(allBrokers, new AlterConfigOp(new ConfigEntry("message.max.bytes", ""), OpType.DELETE));

            await().untilAsserted(() -> get(producer.send(large)));
            await().untilAsserted(() -> assertThat(config(allBrokers).entries())
                    .extracting(ConfigEntry::name)
                    .containsExactly("min.insync.replicas"));
        }
    }

    /** With eligible leader replicas, the controller compares each ISR with this default (KIP-966). */
    @Test
    void theDefaultOfMinInsyncReplicasIsOneForAllBrokersAndStays() throws Exception {
        String name = "min.insync.replicas";
        ConfigResource allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        ConfigResource oneBroker = new ConfigResource(ConfigResource.Type.BROKER, "1");

        assertThat(config(new ConfigResource(ConfigResource.Type.TOPIC, "configured"))
                        .get(name))
                .returns("1", ConfigEntry::value)
                .returns(ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, ConfigEntry::source);
        for (OpType change : List.of(OpType.SET, OpType.DELETE)) {
            assertThatThrownBy(() -> alter(oneBroker, new AlterConfigOp(new ConfigEntry(name, "1"), change)))
                    .hasCauseInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("Broker-level " + name);
        }
        assertThatThrownBy(() -> alter(allBrokers, new AlterConfigOp(new ConfigEntry(name, ""), OpType.DELETE)))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("Cluster-level " + name);
        alter(allBrokers, new AlterConfigOp(new ConfigEntry(name, "1"), OpType.SET));
    }

    @Test
    void aGroupMayHaveItsOwnConfigs() throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "billing/europe.1");
        String sessionTimeout = "consumer.session.timeout.ms";

        alter(group, new AlterConfigOp(new ConfigEntry(sessionTimeout, "50000"), OpType.SET));

        await().untilAsserted(() -> assertThat(config(group).get(sessionTimeout))
                .returns("50000", ConfigEntry::value)
                .returns(ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG, ConfigEntry::source));
        assertThatThrownBy(() -> alter(group, new AlterConfigOp(new ConfigEntry(sessionTimeout, "90000"), OpType.SET)))
                .hasCauseInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("45000 to 60000");
    }

    @Test
    void brokerConfigsThatCannotChangeAtRunTimeAreRefused() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "2");
        String throttle = "leader.replication.throttled.rate"; // kafka-reassign-partitions deletes it when it is done

        alter(broker, new AlterConfigOp(new ConfigEntry(throttle, ""), OpType.DELETE));

        assertThatThrownBy(() -> alter(broker, new AlterConfigOp(new ConfigEntry(throttle, "-1"), OpType.SET)))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining(throttle);
        assertThatThrownBy(() -> alter(broker, new AlterConfigOp(new ConfigEntry("num.partitions", "2"), OpType.SET)))
                .hasCauseInstanceOf(InvalidRequestException.class)
                .hasMessageContaining("dynamically");
    }

    @Test
    void aTopicGetsMorePartitionsAndNeverFewer() throws Exception {
        get(admin.createPartitions(Map.of("grows", NewPartitions.increaseTo(3))).all());

        cluster.await()
                .topic("grows")
                .matches("has three partitions", view -> view.partitions().size() == 3);
        cluster.await().topic("grows").isFullyInSync();
        assertThatThrownBy(() -> get(admin.createPartitions(Map.of("grows", NewPartitions.increaseTo(2)))
                        .all()))
                .hasCauseInstanceOf(InvalidPartitionsException.class);
    }

    @Test
    void oneOfTwoConcurrentPartitionIncreasesIsRefused() throws Exception {
        cluster.createTopic(TopicSpec.of("contended", 1, 2));
        List<String> outcomes = Stream.of(3, 4)
                .map(count -> admin.createPartitions(Map.of("contended", NewPartitions.increaseTo(count)))
                        .all())
                .toList()
                .stream()
                .map(AdministrationTest::outcome)
                .toList();
        int partitions = cluster.topic("contended").partitions().size();

        assertThat(partitions).isEqualTo(outcomes.get(1).equals("done") ? 4 : 3);
    }

    private static String outcome(KafkaFuture<Void> future) {
        try {
            get(future);
            return "done";
        } catch (Exception e) {
            return String.valueOf(e.getCause());
        }
    }

    @Test
    void recordsAreDeletedOnlyWhereTheirTopicDeletes() throws Exception {
        cluster.createTopic(TopicSpec.of("kept", 1, 2).withConfig("cleanup.policy", "compact"));

        assertThatThrownBy(() ->
                        get(admin.deleteRecords(Map.of(new TopicPartition("kept", 0), RecordsToDelete.beforeOffset(0)))
                                .all()))
                .hasCauseInstanceOf(PolicyViolationException.class);

        cluster.createTopic(TopicSpec.of("kept-for-ever", 1, 2).withConfig("cleanup.policy", ""));
        get(admin.deleteRecords(Map.of(new TopicPartition("kept-for-ever", 0), RecordsToDelete.beforeOffset(0)))
                .all());
    }

    @Test
    void recordsBeforeAnOffsetAreDeleted() throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>("shrinks", "k", "" + i)).get(10, TimeUnit.SECONDS);
            }
        }
        TopicPartition partition = new TopicPartition("shrinks", 0);

        get(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(3)))
                .all());

        assertThat(cluster.records("shrinks"))
                .extracting(CommittedRecord::offset)
                .containsExactly(3L, 4L);
        cluster.check();
    }

    @Test
    void configsAreDescribedWithTheirDocumentationOnRequest() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        DescribeConfigsOptions withDocumentation = new DescribeConfigsOptions().includeDocumentation(true);

        Config told = get(admin.describeConfigs(List.of(broker), withDocumentation)
                        .all())
                .get(broker);

        assertThat(told.get("num.partitions").documentation()).contains("number of partitions");
        assertThat(told.entries())
                .allSatisfy(entry -> assertThat(entry.documentation()).isNotEmpty());
        assertThat(config(broker).get("num.partitions").documentation()).isNull();
    }

    private static void alter(ConfigResource resource, AlterConfigOp change) throws Exception {
        Collection<AlterConfigOp> changes = List.of(change);
        get(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
    }

    private static Config config(ConfigResource resource) throws Exception {
        return get(admin.describeConfigs(List.of(resource)).all()).get(resource);
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }
}

package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The members, share-partitions and configs of share groups, as Kafka's share consumer and administration client see them. */
@Timeout(60)
class ShareGroupAdministrationTest {

    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder()
                .brokers(3)
                .quorum(1)
                .brokerConfig("offsets.topic.num.partitions", "3")
                .brokerConfig("share.coordinator.state.topic.num.partitions", "3")
                .start();
        admin = Admin.create(cluster.clientProperties());
    }

    @AfterAll
    static void close() {
        admin.close();
        cluster.close();
    }

    @Test
    void onlyAnEmptyGroupIsMovedOrDeleted() throws Exception {
        TopicPartition jobs = create("jobs");
        produce(jobs, "0", "1", "2");
        get(admin.alterShareGroupOffsets("workers", Map.of(jobs, 1L)).all());
        assertThat(offsets("workers", new ListShareGroupOffsetsSpec()).get(jobs))
                .returns(1L, SharePartitionOffsetInfo::startOffset)
                .returns(Optional.of(2L), SharePartitionOffsetInfo::lag);

        try (KafkaShareConsumer<String, String> consumer = consumer("workers", "jobs")) {
            assertThat(read(consumer)).containsExactly("1", "2");
            assertThat(get(admin.listGroups(ListGroupsOptions.forShareGroups()).all()))
                    .extracting(GroupListing::groupId)
                    .contains("workers");
            assertThatThrownBy(() -> get(admin.alterShareGroupOffsets("workers", Map.of(jobs, 0L))
                            .all()))
                    .hasCauseInstanceOf(GroupNotEmptyException.class);
            assertThatThrownBy(() ->
                            get(admin.deleteShareGroups(List.of("workers")).all()))
                    .hasCauseInstanceOf(GroupNotEmptyException.class);
            assertThatThrownBy(() ->
                            get(admin.describeConsumerGroups(List.of("workers")).all()))
                    .hasCauseInstanceOf(GroupIdNotFoundException.class);
        }

        assertThat(describe("workers").groupState()).isEqualTo(GroupState.EMPTY);
        assertThat(offsets("workers", new ListShareGroupOffsetsSpec()).get(jobs).lag())
                .contains(0L);
        get(admin.deleteShareGroups(List.of("workers")).all());
        assertThatThrownBy(() -> describe("workers")).hasCauseInstanceOf(GroupIdNotFoundException.class);
        assertThat(offsets("workers", new ListShareGroupOffsetsSpec().topicPartitions(List.of(jobs))))
                .containsEntry(jobs, null);
    }

    @Test
    void theShareGroupFollowsATopicThatAppearsGrowsAndVanishes() throws Exception {
        configure("followers", "share.auto.offset.reset", "earliest");
        try (KafkaShareConsumer<String, String> consumer = consumer("followers", "late")) {
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .ignoreExceptions()
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(10));
                        return describe("followers").members().size() == 1;
                    });
            produce(create("late"), "first");
            assertThat(read(consumer)).containsExactly("first");

            configure("followers", "share.auto.offset.reset", "latest");
            get(admin.createPartitions(Map.of("late", NewPartitions.increaseTo(2)))
                    .all());
            produce(new TopicPartition("late", 1), "in the new partition");
            assertThat(read(consumer)).containsExactly("in the new partition");

            get(admin.deleteTopics(List.of("late")).all());
            cluster.await()
                    .shareGroup("followers")
                    .matches(
                            "has no partition",
                            group -> group.partitions().isEmpty()
                                    && group.members().get(0).assignment().isEmpty());
        }
    }

    @Test
    void membersAndStartOffsetsOutliveTheCoordinator() throws Exception {
        TopicPartition orders = create("orders");
        get(admin.alterShareGroupOffsets("survivors", Map.of(orders, 0L)).all());
        produce(orders, "before");
        try (KafkaShareConsumer<String, String> consumer = consumer("survivors", "orders")) {
            assertThat(read(consumer)).containsExactly("before");
            ShareGroupDescription before = describe("survivors");
            Broker coordinator = cluster.broker(before.coordinator().id());

            coordinator.kill();
            try {
                cluster.await()
                        .shareGroup("survivors")
                        .matches(
                                "has another coordinator",
                                group -> !group.coordinator().equals(coordinator));
                produce(orders, "after");
                assertThat(read(consumer)).containsExactly("after");
                ShareGroupDescription after = describe("survivors");
                assertThat(after.groupEpoch()).isEqualTo(before.groupEpoch());
                assertThat(after.members()).isEqualTo(before.members());
            } finally {
                coordinator.start();
                cluster.await().topic("orders").isFullyInSync();
            }
        }
    }

    @Test
    void aConfigOutsideOfItsRangeIsRefused() {
        assertThatThrownBy(() -> configure("limited", "share.delivery.count.limit", "11"))
                .cause()
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("share.delivery.count.limit must be in the range 2 to 10 inclusive.");
    }

    private static TopicPartition create(String topic) {
        cluster.createTopic(TopicSpec.of(topic, 1, 3));
        return new TopicPartition(topic, 0);
    }

    private static void produce(TopicPartition partition, String... values) throws Exception {
        Properties properties = cluster.clientProperties();
        properties.setProperty("retry.backoff.ms", "5");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value))
                        .get(30, TimeUnit.SECONDS);
            }
        }
    }

    private static KafkaShareConsumer<String, String> consumer(String group, String topic) {
        Properties properties = cluster.clientProperties();
        properties.putAll(Map.of(
                "group.id",
                group,
                "fetch.max.wait.ms",
                "20",
                "retry.backoff.ms",
                "5",
                "allow.auto.create.topics",
                "false"));
        KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    /** Returns the values of the next poll with records, and accepts the records. */
    private static List<String> read(KafkaShareConsumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                    return !values.isEmpty();
                });
        assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
        return values;
    }

    private static void configure(String group, String name, String value) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        get(admin.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all());
    }

    private static ShareGroupDescription describe(String group) throws Exception {
        return get(admin.describeShareGroups(List.of(group)).all()).get(group);
    }

    private static Map<TopicPartition, SharePartitionOffsetInfo> offsets(String group, ListShareGroupOffsetsSpec wanted)
            throws Exception {
        return get(admin.listShareGroupOffsets(Map.of(group, wanted)).partitionsToOffsetInfo(group));
    }

    private static <T> T get(KafkaFuture<T> future) throws Exception {
        return future.get(30, TimeUnit.SECONDS);
    }
}

package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** What groups of Kafka's consumer do with both protocols. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ConsumerGroupTestCases {

    static final int PARTITIONS = 4;

    /** A test that waits for this time does not end. */
    private static final int FOR_EVER_MILLIS = Integer.MAX_VALUE;

    private final String protocol;
    Cluster cluster;

    /** @param protocol {@code group.protocol} of the consumers */
    ConsumerGroupTestCases(String protocol) {
        this.protocol = protocol;
    }

    @BeforeAll
    void start() {
        cluster = Cluster.builder().brokers(3).quorum(1).start();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @Test
    void aSubscribedConsumerContinuesAtItsCommittedOffset() throws Exception {
        produce("goes-on", 0, 10);
        try (KafkaConsumer<String, String> consumer = consumer("reader", Map.of())) {
            consumer.subscribe(List.of("goes-on"));
            assertThat(read(consumer, 10)).hasSize(10);
            consumer.commitSync();
        }
        produce("goes-on", 10, 15);

        try (KafkaConsumer<String, String> consumer = consumer("reader", Map.of())) {
            consumer.subscribe(List.of("goes-on"));

            assertThat(read(consumer, 5)).containsExactlyInAnyOrder("10", "11", "12", "13", "14");
        }
    }

    @Test
    void membersShareThePartitionsAndTakeOverWhenOneLeaves() throws Exception {
        produce("shared", 0, 1);
        try (KafkaConsumer<String, String> first = consumer("sharers", Map.of())) {
            first.subscribe(List.of("shared"));
            try (KafkaConsumer<String, String> second = consumer("sharers", Map.of())) {
                second.subscribe(List.of("shared"));
                await().pollInSameThread().untilAsserted(() -> {
                    first.poll(Duration.ofMillis(10));
                    second.poll(Duration.ofMillis(10));
                    assertThat(first.assignment()).hasSize(PARTITIONS / 2);
                    assertThat(second.assignment())
                            .hasSize(PARTITIONS / 2)
                            .doesNotContainAnyElementsOf(first.assignment());
                });
            }
            await().pollInSameThread().untilAsserted(() -> {
                first.poll(Duration.ofMillis(10));
                assertThat(first.assignment()).hasSize(PARTITIONS);
            });
        }
    }

    @Test
    void committedOffsetsAndMembersOutliveTheCoordinator() throws Exception {
        produce("outlive", 0, 10);
        try (KafkaConsumer<String, String> consumer = consumer("survivors", Map.of());
                Admin admin = Admin.create(cluster.clientProperties())) {
            consumer.subscribe(List.of("outlive"));
            read(consumer, 10);
            consumer.commitSync();
            String member = consumer.groupMetadata().memberId();
            ConsumerGroupDescription before = describe(admin, "survivors");
            Broker coordinator = cluster.broker(before.coordinator().id());

            coordinator.kill();
            try {
                produce("outlive", 10, 20);
                assertThat(read(consumer, 10)).hasSize(10);
                consumer.commitSync();

                ConsumerGroupDescription after = describe(admin, "survivors");
                assertThat(after.coordinator().id()).isNotEqualTo(coordinator.id());
                assertThat(after.members())
                        .singleElement()
                        .satisfies(only -> assertThat(only.consumerId()).isEqualTo(member));
                assertThat(committed(admin, "survivors")).isEqualTo(20);
            } finally {
                coordinator.start();
            }
        }
    }

    /** Otherwise the group would skip the first records of a new topic with the same name. */
    @Test
    void offsetsGoWithTheirTopic() throws Exception {
        produce("passing", 0, 10);
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            try (KafkaConsumer<String, String> consumer = consumer("passers-by", Map.of())) {
                consumer.subscribe(List.of("passing"));
                read(consumer, 10);
                consumer.commitSync();
            }
            assertThat(committed(admin, "passers-by")).isEqualTo(10);

            admin.deleteTopics(List.of("passing")).all().get(20, TimeUnit.SECONDS);

            await().untilAsserted(() -> assertThat(offsets(admin, "passers-by")).isEmpty());
            produce("passing", 0, 3);
            try (KafkaConsumer<String, String> consumer = consumer("passers-by", Map.of())) {
                consumer.subscribe(List.of("passing"));
                assertThat(read(consumer, 3)).hasSize(3);
            }
        }
    }

    @Test
    void administratorsSeeGroupsAndDeleteThoseWithoutMembers() throws Exception {
        produce("seen", 0, 3);
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            try (KafkaConsumer<String, String> consumer = consumer("seen-group", Map.of("client.id", "watcher"))) {
                consumer.subscribe(List.of("seen"));
                read(consumer, 3);
                consumer.commitSync(Map.of(new TopicPartition("seen", 0), new OffsetAndMetadata(1, "a note")));

                ConsumerGroupDescription group = describe(admin, "seen-group");
                assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
                assertThat(group.members()).singleElement().satisfies(member -> {
                    assertThat(member.clientId()).isEqualTo("watcher");
                    assertThat(member.host()).isEqualTo("/127.0.0.1");
                    assertThat(member.assignment().topicPartitions()).hasSize(PARTITIONS);
                });
                assertThat(offsets(admin, "seen-group").get(new TopicPartition("seen", 0)))
                        .isEqualTo(new OffsetAndMetadata(1, "a note"));
            }
            assertThat(admin.listGroups().all().get(10, TimeUnit.SECONDS))
                    .anyMatch(group -> group.groupId().equals("seen-group"));

            admin.deleteConsumerGroups(List.of("seen-group")).all().get(10, TimeUnit.SECONDS);

            assertThat(admin.listGroups().all().get(10, TimeUnit.SECONDS))
                    .noneMatch(group -> group.groupId().equals("seen-group"));
        }
    }

    @Test
    void aTestSeesMembersOffsetsAndLagAndWaitsForThem() throws Exception {
        produce("viewed", 0, 8);
        try (KafkaConsumer<String, String> consumer = consumer("viewers", Map.of())) {
            consumer.subscribe(List.of("viewed"));
            read(consumer, 8);

            GroupView before = cluster.group("viewers");
            assertThat(before.coordinator()).isEqualTo(cluster.coordinatorOf("viewers"));
            assertThat(before.members())
                    .singleElement()
                    .satisfies(member -> assertThat(member.assignment())
                            .containsExactly("viewed-0", "viewed-1", "viewed-2", "viewed-3"));
            assertThat(before.lag()).isEqualTo(8);

            consumer.commitSync();
            cluster.await().group("viewers").hasNoLag();
            cluster.await().group("viewers").hasMembers(1);
        }
        cluster.await().group("viewers").isEmpty();
        assertThatThrownBy(() -> cluster.await()
                        .atMost(Duration.ofMillis(200))
                        .group("viewers")
                        .isStable())
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining("until group viewers is stable, in vain\ngroup viewers: GroupView[id=viewers")
                .hasMessageContaining("state=Empty");
        assertThatThrownBy(() -> cluster.await()
                        .atMost(Duration.ofMillis(1))
                        .group("viewer")
                        .isStable())
                .isInstanceOf(ClusterStateException.class)
                .hasMessageContaining(
                        "in vain\nthere is no group viewer that a broker coordinates now (expected: one of [")
                .hasMessageContaining("viewers");
    }

    /** Otherwise a test that has just killed a leader would believe that all records are read. */
    @Test
    void theLagOfAPartitionWithoutALeaderIsUnknown() throws Exception {
        cluster.createTopic(TopicSpec.of("lonely", 1, 1));
        produce("lonely", 0, 5);
        TopicPartition partition = new TopicPartition("lonely", 0);
        try (KafkaConsumer<String, String> consumer = consumer("loners", Map.of())) {
            consumer.assign(List.of(partition));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(3)));
        }
        assertThat(cluster.group("loners").lag()).isEqualTo(2);
        Broker leader = cluster.leaderOf("lonely", 0);

        leader.kill();
        try {
            cluster.await().group("loners").matches("has an unknown lag", view -> view.lag() == GroupView.UNKNOWN);
        } finally {
            leader.start();
        }
        cluster.await().group("loners").matches("lags again", view -> view.lag() == 2);
    }

    static ConsumerGroupDescription describe(Admin admin, String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group))
                .all()
                .get(20, TimeUnit.SECONDS)
                .get(group);
    }

    static Map<TopicPartition, OffsetAndMetadata> offsets(Admin admin, String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get(20, TimeUnit.SECONDS);
    }

    static long committed(Admin admin, String group) throws Exception {
        return offsets(admin, group).values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    static Set<String> read(KafkaConsumer<String, String> consumer, int count) {
        Set<String> values = new TreeSet<>();
        await().pollInSameThread().atMost(Duration.ofSeconds(30)).until(() -> {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                values.add(record.value());
            }
            return values.size() >= count;
        });
        return values;
    }

    void produce(String topic, int from, int to) throws Exception {
        if (!cluster.describe().contains(" " + topic + "-0 ")) {
            cluster.createTopic(TopicSpec.of(topic, PARTITIONS, 3));
        }
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (int i = from; i < to; i++) {
                producer.send(new ProducerRecord<>(topic, "key-" + i, String.valueOf(i)))
                        .get(30, TimeUnit.SECONDS);
            }
        }
    }

    @Test
    void aConsumerThatClosesDoesNotWaitForRecords() throws Exception {
        produce("read-up", 0, 1);
        KafkaConsumer<String, String> consumer = consumer(
                "closers", Map.of("fetch.max.wait.ms", FOR_EVER_MILLIS, "request.timeout.ms", FOR_EVER_MILLIS));
        consumer.subscribe(List.of("read-up"));
        await().pollInSameThread()
                .until(() -> !consumer.poll(Duration.ofMillis(10)).isEmpty());
        consumer.poll(Duration.ofMillis(100)); // sends another fetch, for which there are no records

        consumer.close(CloseOptions.timeout(Duration.ofMillis(FOR_EVER_MILLIS)));

        assertThat(cluster.group("closers").members()).isEmpty();
    }

    KafkaConsumer<String, String> consumer(String group, Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", cluster.bootstrapServers());
        config.put("group.id", group);
        config.put("auto.offset.reset", "earliest");
        config.put("enable.auto.commit", false);
        config.put("group.protocol", protocol);
        config.putAll(more);
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }
}

package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Groups whose coordinator assigns the partitions.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-848%3A+The+Next+Generation+of+the+Consumer+Rebalance+Protocol KIP-848
 */
class ConsumerGroupTest extends ConsumerGroupTestCases {

    ConsumerGroupTest() {
        super("consumer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"uniform", "range"})
    void theCoordinatorSharesAsItIsAsked(String assignor) throws Exception {
        String group = "shared-by-" + assignor;
        produce("left", 0, 1);
        produce("right", 0, 1);
        Map<String, Object> config = Map.of("group.remote.assignor", assignor);
        try (Admin admin = Admin.create(cluster.clientProperties());
                KafkaConsumer<String, String> first = consumer(group, config);
                KafkaConsumer<String, String> second = consumer(group, config)) {
            first.subscribe(List.of("left", "right"));
            second.subscribe(List.of("left", "right"));
            await().pollInSameThread().untilAsserted(() -> {
                first.poll(Duration.ofMillis(10));
                second.poll(Duration.ofMillis(10));
                assertThat(first.assignment()).hasSize(PARTITIONS);
                assertThat(second.assignment()).hasSize(PARTITIONS).doesNotContainAnyElementsOf(first.assignment());
            });
            if (assignor.equals("range")) {
                assertThat(numbers(first.assignment(), "left")).isEqualTo(numbers(first.assignment(), "right"));
            }

            ConsumerGroupDescription described = describe(admin, group);
            assertThat(described.type()).isEqualTo(GroupType.CONSUMER);
            assertThat(described.partitionAssignor()).isEqualTo(assignor);
            assertThat(described.members()).hasSize(2).allSatisfy(member -> {
                assertThat(member.assignment().topicPartitions()).hasSize(PARTITIONS);
                assertThat(member.targetAssignment()).contains(member.assignment());
            });
        }
    }

    private static Set<Integer> numbers(Set<TopicPartition> partitions, String topic) {
        return partitions.stream()
                .filter(partition -> partition.topic().equals(topic))
                .map(TopicPartition::partition)
                .collect(Collectors.toSet());
    }

    @Test
    void aPatternTakesInTopicsThatComeLater() throws Exception {
        produce("metrics-a", 0, 1);
        try (KafkaConsumer<String, String> consumer = consumer("by-pattern", Map.of())) {
            consumer.subscribe(new SubscriptionPattern("metrics-.*"));
            assertThat(read(consumer, 1)).containsExactly("0");

            produce("metrics-b", 1, 2);

            assertThat(read(consumer, 1)).containsExactly("1");
        }
    }

    @Test
    void aPatternOfAnotherSyntaxIsRefused() {
        try (KafkaConsumer<String, String> consumer = consumer("by-wrong-pattern", Map.of())) {
            consumer.subscribe(new SubscriptionPattern("(a)\\1"));

            assertThatThrownBy(() -> read(consumer, 1)).isInstanceOf(InvalidRegularExpression.class);
        }
    }

    @Test
    void partitionsThatATopicGetsAreRead() throws Exception {
        produce("growing", 0, 1);
        try (Admin admin = Admin.create(cluster.clientProperties());
                KafkaConsumer<String, String> consumer = consumer("growers", Map.of())) {
            consumer.subscribe(List.of("growing"));
            read(consumer, 1);

            admin.createPartitions(
                            Map.of("growing", org.apache.kafka.clients.admin.NewPartitions.increaseTo(PARTITIONS + 2)))
                    .all()
                    .get();

            await().pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(10));
                assertThat(consumer.assignment()).hasSize(PARTITIONS + 2);
            });
        }
    }

    @Test
    void aStaticMemberGetsItsPartitionsBackAfterARestart() throws Exception {
        produce("static", 0, 1);
        Map<String, Object> config = Map.of("group.instance.id", "one");
        try (KafkaConsumer<String, String> other = consumer("statics", Map.of())) {
            other.subscribe(List.of("static"));
            Set<TopicPartition> before;
            try (KafkaConsumer<String, String> member = consumer("statics", config)) {
                member.subscribe(List.of("static"));
                await().pollInSameThread().untilAsserted(() -> {
                    other.poll(Duration.ofMillis(10));
                    member.poll(Duration.ofMillis(10));
                    assertThat(member.assignment()).hasSize(PARTITIONS / 2);
                    assertThat(other.assignment()).hasSize(PARTITIONS / 2);
                });
                before = Set.copyOf(member.assignment());
            }
            int epoch = cluster.group("statics").epoch();
            try (KafkaConsumer<String, String> member = consumer("statics", config)) {
                member.subscribe(List.of("static"));
                await().pollInSameThread().untilAsserted(() -> {
                    member.poll(Duration.ofMillis(10));
                    assertThat(member.assignment()).isEqualTo(before);
                });
            }
            assertThat(cluster.group("statics").epoch()).isEqualTo(epoch);
        }
    }

    @Test
    void offsetsGoWithTheirTopicThoughTheirCoordinatorIsStillLoading() throws Exception {
        try (Cluster own = Cluster.builder()
                        .brokers(3)
                        .quorum(1)
                        // Until then, the next coordinator cannot commit.
                        .brokerConfig("replica.lag.time.max.ms", "8000")
                        .topic(TopicSpec.of("going", 1, 1))
                        .topic(TopicSpec.of("staying", 1, 1))
                        .start();
                Admin admin = Admin.create(own.clientProperties());
                Admin unanswered = Admin.create(own.clientProperties())) {
            TopicPartition going = new TopicPartition("going", 0);
            admin.alterConsumerGroupOffsets("g", Map.of(going, new OffsetAndMetadata(0)))
                    .all()
                    .get(20, TimeUnit.SECONDS);
            Broker coordinator = own.coordinatorOf("g");
            int number = "g".hashCode()
                    % own.topic("__consumer_offsets").partitions().size();
            List<Broker> others = own.topic("__consumer_offsets").partition(number).replicas().stream()
                    .map(replica -> own.broker(replica.broker()))
                    .filter(broker -> !broker.equals(coordinator))
                    .toList();
            Broker next = others.get(0);
            Broker last = others.get(1);

            // The next coordinator cannot finish loading until it can commit the record that only two brokers have.
            Fault split = own.faults().split(Set.of(last), Set.of(coordinator, next));
            unanswered.alterConsumerGroupOffsets(
                    "g", Map.of(new TopicPartition("staying", 0), new OffsetAndMetadata(0)));
            own.await()
                    .topic("__consumer_offsets")
                    .matches(
                            "has the second offset on two brokers",
                            topic -> topic.partition(number).replicas().stream()
                                            .filter(replica -> replica.logEndOffset() == 2)
                                            .count()
                                    == 2);
            // Kafka's client would wait for the dead coordinator until its own timeout.
            unanswered.close(Duration.ZERO);
            coordinator.kill();
            own.await().leaderOf("__consumer_offsets", number).is(next);
            admin.deleteTopics(List.of("going")).all().get(20, TimeUnit.SECONDS);
            split.close();

            await().untilAsserted(() -> assertThat(admin.listConsumerGroupOffsets("g")
                            .partitionsToOffsetAndMetadata()
                            .get(20, TimeUnit.SECONDS))
                    .doesNotContainKey(going));
        }
    }

    /** KIP-848: an application changes to the new protocol and back, one instance after the other. */
    @Test
    @Tag("slow")
    void aGroupChangesItsProtocolWhileItWorks() throws Exception {
        List<String> protocols = List.of("classic", "classic", "consumer", "consumer", "classic", "classic");
        Set<String> read = new TreeSet<>();
        KafkaConsumer<String, String> older = mover(protocols.get(0));
        for (int i = 1; i < protocols.size(); i++) {
            KafkaConsumer<String, String> newer = mover(protocols.get(i));
            int produced = i * 20;
            produce("moving", produced - 20, produced);
            List<KafkaConsumer<String, String>> both = List.of(older, newer);
            await().pollInSameThread().untilAsserted(() -> {
                both.forEach(each -> each.poll(Duration.ofMillis(10)).forEach(record -> read.add(record.value())));
                assertThat(both)
                        .allSatisfy(each -> assertThat(each.assignment()).hasSize(PARTITIONS / 2));
                assertThat(read).hasSize(produced);
                assertThat(cluster.group("movers").isStable()).isTrue();
            });
            assertThat(cluster.group("movers").protocol())
                    .isEqualTo(protocols.subList(i - 1, i + 1).contains("consumer") ? "consumer" : "classic");
            older.close();
            older = newer;
        }
        older.close();
        assertThat(cluster.group("movers").lag()).isZero();
    }

    private KafkaConsumer<String, String> mover(String protocol) {
        KafkaConsumer<String, String> consumer =
                consumer("movers", Map.of("group.protocol", protocol, "enable.auto.commit", true));
        consumer.subscribe(List.of("moving"));
        return consumer;
    }

    @Test
    void anEmptyGroupAcceptsMembersOfTheOtherProtocol() throws Exception {
        produce("changing", 0, 4);
        for (String protocol : List.of("classic", "consumer", "classic")) {
            try (KafkaConsumer<String, String> consumer = consumer("changers", Map.of("group.protocol", protocol))) {
                consumer.subscribe(List.of("changing"));
                await().pollInSameThread().untilAsserted(() -> {
                    consumer.poll(Duration.ofMillis(10));
                    assertThat(consumer.assignment()).hasSize(PARTITIONS);
                });
                assertThat(cluster.group("changers").protocol()).isEqualTo(protocol);
                // The consumer commits only partitions that have a position.
                consumer.assignment().forEach(consumer::position);
                consumer.commitSync();
            }
        }
        assertThat(cluster.group("changers").partitions()).hasSize(PARTITIONS);
    }
}

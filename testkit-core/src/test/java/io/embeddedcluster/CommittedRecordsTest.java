package io.embeddedcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test reads the records of a topic while brokers are down. */
class CommittedRecordsTest {

    private static Cluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.builder()
                .brokers(2)
                .topic(TopicSpec.of("orders", 2, 2))
                .topic(TopicSpec.of("single", 1, 1))
                .start();
        Properties properties = cluster.clientProperties();
        properties.setProperty("acks", "all");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", 0, null, "coat")).get();
            producer.send(new ProducerRecord<>("orders", 1, null, "hat")).get();
            producer.send(new ProducerRecord<>("single", 0, null, "shoe")).get();
        }
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @BeforeEach
    void restore() {
        cluster.brokers().stream().filter(broker -> !broker.isRunning()).forEach(Broker::start);
        cluster.await().topic("orders").isFullyInSync();
        cluster.await().topic("single").isFullyInSync();
    }

    private static List<String> values(String topic) {
        return cluster.records(topic).stream()
                .map(record -> record.valueText().orElseThrow())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CreateTime", "LogAppendTime"})
    void aRecordHasAllThatAConsumerGets(String timestampType) throws Exception {
        String topic = "dead-letters-" + timestampType;
        cluster.createTopic(TopicSpec.of(topic, 1, 2).withConfig("message.timestamp.type", timestampType));
        ProducerRecord<String, String> letter = new ProducerRecord<>(topic, "größe", null);
        letter.headers()
                .add("reason", "late".getBytes(UTF_8))
                .add("flag", null)
                .add("reason", "zu groß".getBytes(UTF_8));
        List<ConsumerRecord<byte[], byte[]>> consumed = new ArrayList<>();
        try (var producer = new KafkaProducer<>(
                        cluster.clientProperties(), new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(
                        cluster.clientProperties(), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            producer.send(letter).get();
            cluster.leaderOf(topic, 0).shutdown();
            producer.send(new ProducerRecord<>(topic, "coat")).get();
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(consumer.assignment());
            cluster.await().until("the consumer has both records", () -> {
                consumer.poll(Duration.ofMillis(20)).forEach(consumed::add);
                return consumed.size() == 2;
            });
        }

        List<CommittedRecord> records = cluster.records(topic);

        assertThat(records).zipSatisfy(consumed, CommittedRecordsTest::assertSame);
        assertThat(records.get(1).leaderEpoch().orElseThrow()).isPositive();
        assertThat(records.get(0).headers()).hasToString("[reason=late, flag=null, reason=zu groß]");
        assertThat(records.get(0).headerText("reason")).contains("zu groß");
        assertThat(records.get(0).lastHeader("flag")).isPresent();
        assertThat(records.get(0).headerText("flag")).isEmpty();
        assertThat(records.get(1).lastHeader("reason")).isEmpty();
    }

    private static void assertSame(CommittedRecord read, ConsumerRecord<byte[], byte[]> consumed) {
        assertThat(read.timestampMillis()).isEqualTo(consumed.timestamp());
        assertThat(read.timestampType().name())
                .isEqualTo(consumed.timestampType().name());
        assertThat(read.leaderEpoch()).hasValue(consumed.leaderEpoch().orElseThrow());
        assertThat(read.serializedKeySize()).isEqualTo(consumed.serializedKeySize());
        assertThat(read.serializedValueSize()).isEqualTo(consumed.serializedValueSize());
        assertThat(read.headers()).zipSatisfy(List.of(consumed.headers().toArray()), (header, expected) -> {
            assertThat(header.key()).isEqualTo(expected.key());
            assertThat(header.value().orElse(null)).isEqualTo(expected.value());
        });
    }

    @Test
    void theNextLeaderIsWaitedFor() {
        cluster.leaderOf("orders", 0).kill();

        assertThat(values("orders")).containsExactly("coat", "hat");
    }

    @Test
    void brokersThatStartAgainAreWaitedFor() {
        try (Fault restarts =
                cluster.faults().when(Event.ofKind("kill")).thenEachTime(faults -> start(faults.event()))) {
            cluster.brokers().forEach(Broker::kill);

            cluster.await().until("the shoe is there", () -> values("single").contains("shoe"));
            assertThat(restarts.isActive()).isTrue();
        }
    }

    private static void start(JournalEntry killed) {
        cluster.brokers().stream()
                .filter(broker -> broker.name().equals(killed.node()))
                .forEach(Broker::start);
    }

    @Test
    void aWaitInVainSaysForWhat() {
        Broker leader = cluster.leaderOf("single", 0);
        leader.kill();

        CommittedRecords soon =
                new CommittedRecords(cluster.topicViews(), cluster.await().atMost(Duration.ofMillis(1)), "single");
        assertThatThrownBy(soon::visible)
                .isInstanceOf(ClusterStateException.class)
                .hasMessageStartingWith(
                        "waited 0.001 s until each partition of topic single has a leader that runs and knows"
                                + " all that is committed, in vain\n")
                .hasMessageMatching("(?s).*" + leader + " +" + leader.address() + " +down.*");
    }
}

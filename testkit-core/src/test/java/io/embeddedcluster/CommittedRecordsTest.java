package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.history.JournalEntry;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
                .isInstanceOf(TestkitException.class)
                .hasMessageStartingWith(
                        "waited 0.001 s until each partition of topic single has a leader that runs and knows"
                                + " all that is committed, in vain\n")
                .hasMessageMatching("(?s).*" + leader + " +" + leader.address() + " +down.*");
    }
}

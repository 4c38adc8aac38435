package io.embeddedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kafka's client reads records that are damaged on a disk, and a broker replaces them with good ones. */
@Timeout(60)
class DamagedDiskTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private static Cluster brokers(int count) {
        return Cluster.builder()
                .brokers(count)
                .quorum(1)
                .topic(TopicSpec.of("orders", 1, count))
                .start();
    }

    private static void send(Cluster cluster, String... values) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>("orders", value)).get(30, TimeUnit.SECONDS);
            }
        }
    }

    private static KafkaConsumer<String, String> consumer(Cluster cluster) {
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(cluster.clientProperties(), new StringDeserializer(), new StringDeserializer());
        consumer.assign(Set.of(PARTITION));
        consumer.seekToBeginning(Set.of(PARTITION));
        return consumer;
    }

    private static List<String> read(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        while (values.size() < count) {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
        }
        return values;
    }

    /** The follower reads its disk, catches up, and leads after the death of the leader. */
    private static void restartAndLead(Cluster cluster, Broker follower, Broker leader) {
        follower.kill();
        follower.start();
        cluster.await().topic("orders").isFullyInSync();
        leader.kill();
        cluster.await().leaderOf("orders", 0).isNot(leader);
    }

    @Test
    void aConsumerStumblesOverAWrongBitUntilItSkipsTheRecord() throws Exception {
        try (Cluster cluster = brokers(1);
                KafkaConsumer<String, String> consumer = consumer(cluster)) {
            Fault flip = cluster.faults().disk(cluster.broker(1)).onCall(2).flipsBit("orders");
            send(cluster, "a", "b", "c");
            assertThat(flip.timesFired()).isOne();

            assertThat(read(consumer, 1)).containsExactly("a");
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> read(consumer, 1))
                        .isInstanceOf(KafkaException.class)
                        .hasMessageContaining("orders-0");
            }
            consumer.seek(PARTITION, 2);
            assertThat(read(consumer, 1)).containsExactly("c");
            assertThatThrownBy(cluster::check).hasMessageContaining("damaged-log");
            assertThatThrownBy(() -> cluster.records("orders"))
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining("a batch at offset 1 whose checksum is wrong");
        }
    }

    @Test
    void aBrokerThatFindsDamageAfterACrashGetsTheRecordsFromTheLeader() throws Exception {
        try (Cluster cluster = brokers(2)) {
            Broker leader = cluster.leaderOf("orders", 0);
            Broker follower = cluster.broker(3 - leader.id()); // the other one of the two brokers
            send(cluster, "a");
            try (Fault damaging = cluster.faults().disk(follower).once().flipsBit("orders")) {
                send(cluster, "b");
                assertThat(damaging.timesFired()).isOne();
            }

            restartAndLead(cluster, follower, leader);

            try (KafkaConsumer<String, String> consumer = consumer(cluster)) {
                assertThat(read(consumer, 2)).containsExactly("a", "b");
            }
        }
    }

    /**
     * The file of the follower then begins with the second record, which is intact. As in Kafka, this is only noticed when this broker
     * leads.
     */
    @Test
    void aMisdirectedWriteCostsAnEarlierRecord() throws Exception {
        try (Cluster cluster = brokers(2)) {
            Broker leader = cluster.leaderOf("orders", 0);
            Broker follower = cluster.broker(3 - leader.id()); // the other one of the two brokers
            send(cluster, "a");
            Fault stray = cluster.faults().disk(follower).once().misdirects("orders");
            send(cluster, "b");
            assertThat(stray.timesFired()).isOne();
            assertThatThrownBy(cluster::check).hasMessageContaining("damaged-log");

            restartAndLead(cluster, follower, leader);

            try (KafkaConsumer<String, String> consumer = consumer(cluster)) {
                assertThat(read(consumer, 1)).containsExactly("b");
            }
            assertThatThrownBy(cluster::check).hasMessageContaining("lost-write");
        }
    }

    /** The broker serves the damaged records for ever, because Kafka's brokers check their logs only after a crash. */
    @Test
    void damageSurvivesAnOrderlyStop() throws Exception {
        try (Cluster cluster = brokers(1)) {
            cluster.faults().disk(cluster.broker(1)).once().flipsBit("orders");
            send(cluster, "a");
            cluster.broker(1).shutdown();
            cluster.broker(1).start();

            try (KafkaConsumer<String, String> consumer = consumer(cluster)) {
                assertThatThrownBy(() -> read(consumer, 1)).isInstanceOf(KafkaException.class);
            }
        }
    }

    @Test
    void aBrokerThatCannotReadItsDiskEndsAndDoesNotStart() throws Exception {
        try (Cluster cluster = brokers(1);
                KafkaConsumer<String, String> consumer = consumer(cluster)) {
            Broker broker = cluster.broker(1);
            send(cluster, "a");
            Fault unreadable = cluster.faults().disk(broker).readFails();
            await().until(() -> {
                consumer.poll(Duration.ofMillis(10));
                return !broker.isRunning();
            });
            assertThatThrownBy(broker::start)
                    .isInstanceOf(ClusterStateException.class)
                    .hasMessageContaining("reads of broker-1 fail");
            assertThat(unreadable.timesFired()).isGreaterThan(1);

            unreadable.close();
            broker.start();
            assertThat(read(consumer, 1)).containsExactly("a");
        }
    }
}

package io.embeddedcluster.parity.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three real brokers lose no acknowledged record while leaders die, the network splits, and servers are paused or slow.
 *
 * <p>{@code -Dreal.schedules=50} runs more schedules than the default.
 */
@EmbeddedCluster(
        engine = "kafka",
        brokers = 3,
        quorum = 3,
        topics = @Topic(name = "orders", partitions = 3, config = "min.insync.replicas=2"))
@Tag("comparison")
class StormOnRealKafkaTest {

    private static final int SCHEDULES = Integer.getInteger("real.schedules", 2);

    private final Set<String> acknowledged = new ConcurrentSkipListSet<>();

    @Test
    void noAcknowledgedRecordIsLost(Cluster cluster, KafkaProducer<String, String> producer) throws Exception {
        for (int seed = 1; seed <= SCHEDULES; seed++) {
            AtomicBoolean isOver = new AtomicBoolean();
            int number = seed;
            Thread shop = new Thread(() -> place(number, producer, isOver), "shop");
            shop.start();
            cluster.faults()
                    .schedule(seed)
                    .with(FaultKind.KILL_LEADER, FaultKind.SPLIT, FaultKind.PAUSE, FaultKind.LAG)
                    .every(Duration.ofMillis(500))
                    .during(Duration.ofSeconds(4))
                    .run();
            isOver.set(true);
            shop.join();
            producer.flush();
            cluster.await().atMost(Duration.ofMinutes(1)).topic("orders").isFullyInSync();
            Set<String> lost = new TreeSet<>(acknowledged);
            cluster.records("orders")
                    .forEach(order -> lost.remove(order.valueText().orElseThrow()));
            assertThat(lost)
                    .as("acknowledged before the end of schedule %d", seed)
                    .isEmpty();
            cluster.check();
        }
        assertThat(acknowledged).hasSizeGreaterThan(SCHEDULES);
    }

    /** Sends one record after the other without waiting. */
    private void place(int schedule, KafkaProducer<String, String> producer, AtomicBoolean isOver) {
        for (int i = 0; !isOver.get(); i++) {
            String order = schedule + "-" + i;
            producer.send(new ProducerRecord<>("orders", order), (metadata, refusal) -> {
                if (refusal == null) {
                    acknowledged.add(order);
                }
            });
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(2);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** How long a producer with default settings waits for an acknowledgement after the leader was killed. */
final class Failover implements Measurement {

    private static final int KILLS = 3;
    private static final int PACE_MILLIS = 10;
    private static final int PACED_BEFORE_KILL = 50;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        try (Admin admin = KafkaClients.admin(servers);
                KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            figures.addMedianMillis(
                    "kill to next acknowledged record, sent each 10 ms",
                    repeat(servers, admin, producer, Failover::paced));
            figures.addMedianMillis(
                    "kill to next acknowledged record, back to back",
                    repeat(servers, admin, producer, Failover::backToBack));
        }
    }

    private static long[] repeat(Servers servers, Admin admin, KafkaProducer<byte[], byte[]> producer, Client client)
            throws Exception {
        long[] nanos = new long[KILLS];
        for (int i = 0; i < KILLS; i++) {
            KafkaClients.awaitInSync(admin, KafkaClients.TOPIC);
            int leader = KafkaClients.describe(admin, KafkaClients.TOPIC)
                    .partitions()
                    .get(0)
                    .leader()
                    .id();
            nanos[i] = client.nanosUntilAcknowledged(producer, () -> servers.kill(leader));
            servers.restart(leader);
        }
        return nanos;
    }

    /** Sends records at a fixed rate, even if earlier records are not acknowledged. */
    private static long paced(KafkaProducer<byte[], byte[]> producer, Kill kill) throws Exception {
        for (int i = 0; i < PACED_BEFORE_KILL; i++) {
            producer.send(order());
            TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
        }
        producer.flush();
        CountDownLatch acknowledged = new CountDownLatch(1);
        long begin = System.nanoTime();
        kill.run();
        do {
            producer.send(order(), (metadata, problem) -> {
                if (problem == null) {
                    acknowledged.countDown();
                }
            });
        } while (!acknowledged.await(PACE_MILLIS, TimeUnit.MILLISECONDS));
        return System.nanoTime() - begin;
    }

    /** Sends each record after the previous one was acknowledged. */
    private static long backToBack(KafkaProducer<byte[], byte[]> producer, Kill kill) throws Exception {
        producer.send(order()).get();
        long begin = System.nanoTime();
        kill.run();
        producer.send(order()).get();
        return System.nanoTime() - begin;
    }

    private static ProducerRecord<byte[], byte[]> order() {
        return new ProducerRecord<>(KafkaClients.TOPIC, new byte[100]);
    }

    private interface Kill {
        void run() throws Exception;
    }

    private interface Client {
        long nanosUntilAcknowledged(KafkaProducer<byte[], byte[]> producer, Kill kill) throws Exception;
    }
}

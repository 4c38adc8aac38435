package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;

/** How long a producer waits for an acknowledgement, without other requests at the same time. The cluster may have many idle partitions. */
final class RoundTrip implements Measurement {

    private static final int RECORDS = 5_000;

    /** The number of records after which the compiler has finished. */
    private static final int WARM_UP = 40_000;

    /** Slow servers get fewer records, but the compiler has had the time. */
    private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(40);

    private final int idlePartitions;

    RoundTrip(int idlePartitions) {
        this.idlePartitions = idlePartitions;
    }

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        if (idlePartitions > 0) {
            servers.createTopic("idle", idlePartitions, peer.replicationFactor());
            try (Admin admin = KafkaClients.admin(servers)) {
                KafkaClients.awaitInSync(admin, "idle");
            }
        }
        String title = "round trip" + (idlePartitions > 0 ? " among " + idlePartitions + " idle partitions" : "");
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of("linger.ms", 0))) {
            KafkaClients.sendOneByOne(producer, RECORDS);
            figures.addPercentileMicros(title, roundTrips(producer));
            long begin = System.nanoTime();
            for (int i = 0; i < WARM_UP && System.nanoTime() - begin < LONGEST_WARM_UP.toNanos(); i++) {
                KafkaClients.sendOneByOne(producer, 1);
            }
            figures.addPercentileMicros(title + ", warm", roundTrips(producer));
        }
    }

    private static long[] roundTrips(KafkaProducer<byte[], byte[]> producer) throws Exception {
        long[] nanos = new long[RECORDS];
        for (int i = 0; i < RECORDS; i++) {
            long begin = System.nanoTime();
            KafkaClients.sendOneByOne(producer, 1);
            nanos[i] = System.nanoTime() - begin;
        }
        return nanos;
    }
}

package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;

/** How long the only member of a new group waits for its first record. The cluster has already had another group. */
final class GroupJoin implements Measurement {

    private static final int GROUPS = 9;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            KafkaClients.sendOneByOne(producer, 1);
        }
        for (String protocol : List.of("classic", "consumer")) {
            firstRecordNanos(servers, protocol, "before");
            long[] nanos = new long[GROUPS];
            for (int i = 0; i < GROUPS; i++) {
                nanos[i] = firstRecordNanos(servers, protocol, "group-" + i);
            }
            figures.addMedianMillis("first record of a new group, " + protocol + " protocol", nanos);
        }
    }

    private static long firstRecordNanos(Servers servers, String protocol, String group) {
        long begin = System.nanoTime();
        try (KafkaConsumer<byte[], byte[]> consumer = KafkaClients.consumer(
                servers, Map.of("group.protocol", protocol, "group.id", protocol + "-" + group))) {
            consumer.subscribe(List.of(KafkaClients.TOPIC));
            while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) {
                // The first polls may only join the group.
            }
            return System.nanoTime() - begin;
        }
    }
}

package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;

/** How long the only member of a new share group waits for its first record: in the first group of a cluster, and in later groups. */
final class ShareGroupJoin implements Measurement {

    private static final List<String> GROUPS = List.of("first", "second", "third", "fourth");

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        ShareGroups.startAtTheBeginning(servers, GROUPS);
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            KafkaClients.sendOneByOne(producer, 1);
        }
        long[] nanos = GROUPS.stream()
                .mapToLong(group -> firstRecordNanos(servers, group))
                .toArray();
        figures.addMedianMillis("first record of the first share group", nanos[0]);
        figures.addMedianMillis("first record of a new share group", Arrays.copyOfRange(nanos, 1, nanos.length));
    }

    private static long firstRecordNanos(Servers servers, String group) {
        long begin = System.nanoTime();
        try (KafkaShareConsumer<byte[], byte[]> consumer = ShareGroups.member(servers, group)) {
            ShareGroups.awaitRecords(consumer);
            return System.nanoTime() - begin;
        }
    }
}

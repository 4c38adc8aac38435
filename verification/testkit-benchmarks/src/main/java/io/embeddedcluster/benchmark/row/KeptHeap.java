package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** How much heap the brokers use for the records that they keep. */
final class KeptHeap implements Measurement {

    private static final double BYTES_PER_MEBIBYTE = 1 << 20;
    private static final int WARM_UP = 1_000;
    private static final int RECORDS = 5_000;
    private static final int LARGE_RECORDS = 100 << 10;
    private static final int LARGE_RECORD_BYTES = 1 << 10;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of("linger.ms", 0))) {
            KafkaClients.sendOneByOne(producer, WARM_UP);
            long before = Heap.usedBytes();
            KafkaClients.sendOneByOne(producer, RECORDS);
            figures.add(
                    "heap kept per record of 100 B, sent one by one",
                    Unit.BYTES,
                    Math.max(0, Heap.usedBytes() - before) / (double) RECORDS);
        }
        long before = Heap.usedBytes();
        sendLargeRecords(servers);
        figures.add(
                "heap kept for 100 MiB of records",
                Unit.MEBIBYTES,
                Math.max(0, Heap.usedBytes() - before) / BYTES_PER_MEBIBYTE);
    }

    /** The producer has small buffers, because they may still be in the heap afterwards. */
    private static void sendLargeRecords(Servers servers) {
        try (KafkaProducer<byte[], byte[]> producer =
                KafkaClients.producer(servers, Map.of("buffer.memory", 1 << 20))) {
            for (int i = 0; i < LARGE_RECORDS; i++) {
                producer.send(new ProducerRecord<>(KafkaClients.TOPIC, new byte[LARGE_RECORD_BYTES]));
            }
        }
    }
}

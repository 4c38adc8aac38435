package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** How many records one client can write to all replicas in a second, and how many it can read. */
final class Rates implements Measurement {

    static final int PARTITIONS = 3;

    /** The first round that begins after the compiler has finished. */
    private static final int WARM = 16;

    private final int recordBytes;
    private final int records;
    private final Transport transport;

    /**
     * Sets the load.
     *
     * @param recordBytes the size of each value
     * @param records the number of records in each round
     */
    Rates(int recordBytes, int records, Transport transport) {
        this.recordBytes = recordBytes;
        this.records = records;
        this.transport = transport;
    }

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = transport.start(peer);
        long[] produced = new long[WARM + Figures.MEDIAN_ROUNDS];
        long[] consumed = new long[produced.length];
        try (Admin admin = KafkaClients.admin(servers);
                KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            for (int round = 0; round < produced.length; round++) {
                String topic = "rates-" + round;
                servers.createTopic(topic, PARTITIONS, peer.replicationFactor());
                writeFirst(producer, topic);
                produced[round] = perSecond(produce(producer, topic));
                consumed[round] = perSecond(consume(servers, topic));
                admin.deleteTopics(List.of(topic)).all().get();
            }
        }
        String records = transport.title(" records of " + recordBytes + " B");
        figures.addMedianRate("produced" + records, produced, 1);
        figures.addMedianRate("consumed" + records, consumed, 1);
        figures.addMedianRate("produced" + records + ", warm", produced, WARM);
        figures.addMedianRate("consumed" + records + ", warm", consumed, WARM);
    }

    /**
     * A new leader may not know yet that it leads. Then a real broker refuses the first batch and accepts the next one, and later never
     * accepts the first batch (observed: 4.4).
     */
    static void writeFirst(KafkaProducer<byte[], byte[]> producer, String topic) throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, null, new byte[1]))
                    .get();
        }
    }

    private long perSecond(long nanos) {
        return records * TimeUnit.SECONDS.toNanos(1) / nanos;
    }

    long produce(KafkaProducer<byte[], byte[]> producer, String topic) {
        byte[] value = new byte[recordBytes];
        long begin = System.nanoTime();
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value));
        }
        producer.flush();
        return System.nanoTime() - begin;
    }

    long consume(Servers servers, String topic) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        try (KafkaConsumer<byte[], byte[]> consumer = KafkaClients.consumer(servers, partitions)) {
            int read = 0;
            while (read == 0) {
                read = consumer.poll(Duration.ofSeconds(1)).count(); // first looks for the leaders
            }
            long begin = System.nanoTime();
            int first = read;
            while (read < records) {
                read += consumer.poll(Duration.ofSeconds(1)).count();
            }
            return (System.nanoTime() - begin) * records / (records - first);
        }
    }
}

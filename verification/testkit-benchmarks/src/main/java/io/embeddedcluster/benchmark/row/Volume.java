package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** How long the brokers need to take far more records than the heap holds, and to give them back. */
final class Volume implements Measurement {

    private static final int RECORDS = 5_000_000;
    private static final int RECORD_BYTES = 1_000;
    private static final int PARTITIONS = 6;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, PARTITIONS, peer.replicationFactor());
        long begin = System.nanoTime();
        produce(servers);
        figures.add("5 GB produced", Unit.SECONDS, (System.nanoTime() - begin) / 1e9);
        begin = System.nanoTime();
        consume(servers);
        figures.add("5 GB consumed", Unit.SECONDS, (System.nanoTime() - begin) / 1e9);
    }

    private static void produce(Servers servers) {
        AtomicInteger acknowledged = new AtomicInteger();
        byte[] value = new byte[RECORD_BYTES];
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(
                        new ProducerRecord<>(KafkaClients.TOPIC, value),
                        (position, failure) -> acknowledged.addAndGet(failure == null ? 1 : 0));
            }
        }
        if (acknowledged.get() < RECORDS) {
            throw new IllegalStateException("the brokers have acknowledged only " + acknowledged + " records");
        }
    }

    private static void consume(Servers servers) {
        try (KafkaConsumer<byte[], byte[]> consumer = KafkaClients.consumer(
                servers,
                IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> new TopicPartition(KafkaClients.TOPIC, partition))
                        .toList())) {
            int count = 0;
            while (count < RECORDS) {
                int polled = consumer.poll(Duration.ofSeconds(30)).count();
                if (polled == 0) {
                    throw new IllegalStateException("the brokers have given back only " + count + " records");
                }
                count += polled;
            }
        }
    }
}

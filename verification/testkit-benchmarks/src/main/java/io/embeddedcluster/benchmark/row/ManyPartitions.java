package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Whether ten thousand partitions work, and how long it takes to write a record to each of them. */
final class ManyPartitions implements Measurement {

    private static final int TOPICS = 10;
    private static final int PARTITIONS_PER_TOPIC = 1_000;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            long begin = System.nanoTime();
            for (int topic = 0; topic < TOPICS; topic++) {
                servers.createTopic("many-" + topic, PARTITIONS_PER_TOPIC, peer.replicationFactor());
            }
            figures.addMedianMillis("10,000 partitions created", System.nanoTime() - begin);
            begin = System.nanoTime();
            List<Future<?>> acknowledgements = new ArrayList<>();
            for (int topic = 0; topic < TOPICS; topic++) {
                for (int partition = 0; partition < PARTITIONS_PER_TOPIC; partition++) {
                    acknowledgements.add(
                            producer.send(new ProducerRecord<>("many-" + topic, partition, null, new byte[100])));
                }
            }
            for (Future<?> acknowledgement : acknowledgements) {
                acknowledgement.get();
            }
            figures.addMedianMillis("a record in each of 10,000 partitions", System.nanoTime() - begin);
        }
    }
}

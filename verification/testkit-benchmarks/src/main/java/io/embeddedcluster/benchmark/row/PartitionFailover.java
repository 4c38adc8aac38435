package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;

/** How long it takes until each of a thousand partitions accepts records again, after the leader of a third of them was killed. */
final class PartitionFailover implements Measurement {

    private static final int PARTITIONS = 1_000;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = peer.start();
        servers.createTopic(KafkaClients.TOPIC, PARTITIONS, peer.replicationFactor());
        try (Admin admin = KafkaClients.admin(servers);
                KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of())) {
            KafkaClients.awaitInSync(admin, KafkaClients.TOPIC);
            TopicDescription topic = KafkaClients.describe(admin, KafkaClients.TOPIC);
            int victim = topic.partitions().get(0).leader().id();
            sendToEach(producer, topic.partitions());
            List<TopicPartitionInfo> led = topic.partitions().stream()
                    .filter(partition -> partition.leader().id() == victim)
                    .toList();
            long begin = System.nanoTime();
            servers.kill(victim);
            sendToEach(producer, led);
            figures.addMedianMillis(
                    "kill to next record in each of " + PARTITIONS + " partitions", System.nanoTime() - begin);
        }
    }

    private static void sendToEach(KafkaProducer<byte[], byte[]> producer, List<TopicPartitionInfo> partitions)
            throws Exception {
        List<Future<?>> acknowledgements = new ArrayList<>();
        for (TopicPartitionInfo partition : partitions) {
            acknowledgements.add(producer.send(
                    new ProducerRecord<>(KafkaClients.TOPIC, partition.partition(), null, new byte[100])));
        }
        for (Future<?> acknowledgement : acknowledgements) {
            acknowledgement.get();
        }
    }
}

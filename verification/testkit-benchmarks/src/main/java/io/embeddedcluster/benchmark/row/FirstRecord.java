package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import io.embeddedcluster.benchmark.peer.Servers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** How long it takes from the start of a JVM until a test has written and read a record. */
final class FirstRecord implements Measurement {

    static final String TITLE = "JVM start to first consumed record";

    private final String title;
    private final Transport transport;

    FirstRecord(String title, Transport transport) {
        this.title = transport.title(title);
        this.transport = transport;
    }

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        Servers servers = transport.start(peer);
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        try (KafkaProducer<byte[], byte[]> producer = KafkaClients.producer(servers, Map.of());
                KafkaConsumer<byte[], byte[]> consumer =
                        KafkaClients.consumer(servers, List.of(new TopicPartition(KafkaClients.TOPIC, 0)))) {
            producer.send(new ProducerRecord<>(KafkaClients.TOPIC, new byte[100]))
                    .get();
            while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) {
                // The first polls may only look for the leader.
            }
            figures.add(title, Unit.MILLIS, JvmStart.millisAgo());
        }
    }
}

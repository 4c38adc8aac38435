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
final class FirstRecord implements FirstUse {

    static final String TITLE = "JVM start to first consumed record";

    private final String title;
    private final Transport transport;

    FirstRecord(String title, Transport transport) {
        this.title = transport.title(title);
        this.transport = transport;
    }

    @Override
    public Servers start(Peer peer) throws Exception {
        Servers servers = transport.start(peer);
        servers.createTopic(KafkaClients.TOPIC, 1, peer.replicationFactor());
        return servers;
    }

    @Override
    public void use(Peer peer, Servers servers, Figures figures) throws Exception {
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

package io.embeddedcluster.internal.launcher.command;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.internal.command.CommandTable;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes a record with Kafka's client. The answer is the position of the record, after all in-sync replicas have it. */
final class ProduceCommand {

    private static final String TIMEOUT_MILLIS = "30000";

    private final Cluster cluster;

    ProduceCommand(Cluster cluster) {
        this.cluster = cluster;
    }

    void addTo(CommandTable commands) {
        // Reference programs#kafka: `produce <topic> <value>` | writes a record, and answers with its partition and
        // offset. The value is the rest of the line
        commands.askWithText("produce <topic> <value>", 2, this::produce);
    }

    private String produce(List<String> words) {
        // Fails at once if the topic does not exist. A client would wait for it.
        String topic = cluster.topic(words.get(0)).name();
        Properties properties = cluster.clientProperties();
        properties.setProperty(
                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
                "5000"); // after this time, the client asks another broker than a paused leader
        properties.setProperty("delivery.timeout.ms", TIMEOUT_MILLIS);
        properties.setProperty("max.block.ms", TIMEOUT_MILLIS);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            RecordMetadata written =
                    producer.send(new ProducerRecord<>(topic, words.get(1))).get();
            return written.topic() + "-" + written.partition() + "@" + written.offset();
        } catch (ExecutionException | KafkaException e) {
            // If the broker refuses the producer's id before the record is sent, send() itself throws, with the refusal
            // as the cause.
            throw new IllegalStateException(
                    "cannot write to topic " + topic + ": " + Objects.requireNonNullElse(e.getCause(), e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while writing to topic " + topic, e);
        }
    }
}

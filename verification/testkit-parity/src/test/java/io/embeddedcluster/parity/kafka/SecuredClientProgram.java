package io.embeddedcluster.parity.kafka;

import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * An application that uses Kafka's client, in the version of its class loader. Its first argument has the texts of several properties
 * files. With each of them, it sends an order to the topic that {@code client.id} names, and reads it again. It returns its version, and
 * one line for each file: the topic, and the orders that it has read.
 */
public final class SecuredClientProgram implements BiFunction<String, Runnable, String> {

    /** Stands between two properties files. */
    static final String SEPARATOR = "\0";

    @Override
    public String apply(String files, Runnable nothing) {
        return Stream.of(files.split(SEPARATOR, -1))
                .map(SecuredClientProgram::order)
                .collect(Collectors.joining("\n", ClientProgram.version() + "\n", ""));
    }

    private static String order(String file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(file));
            String topic = properties.getProperty("client.id");
            return topic + ": " + order(topic, properties);
        } catch (IOException | InterruptedException | ExecutionException | RuntimeException e) {
            throw new AssertionError("with " + properties, e);
        }
    }

    private static List<String> order(String topic, Properties properties)
            throws InterruptedException, ExecutionException {
        properties.setProperty("group.id", topic);
        properties.setProperty("auto.offset.reset", "earliest");
        try (KafkaProducer<String, String> producer =
                        new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>(topic, "order 1")).get();
            consumer.subscribe(List.of(topic));
            List<String> orders = new ArrayList<>();
            consumer.poll(Duration.ofSeconds(30)).forEach(record -> orders.add(record.value()));
            return orders;
        }
    }
}

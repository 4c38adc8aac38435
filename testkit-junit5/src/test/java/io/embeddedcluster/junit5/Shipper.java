package io.embeddedcluster.junit5;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** An application that ships the orders of each poll as one parcel, and then commits them. */
final class Shipper implements AutoCloseable {

    enum Habit {
        ENDS_AT_AN_ERROR,
        /** It meets an unreadable order again in each poll. */
        GOES_ON,
        SKIPS_UNREADABLE_ORDERS,
        SHIPS_ANY_BYTES
    }

    private final List<List<String>> parcels = new CopyOnWriteArrayList<>();
    private final Habit habit;
    private final Thread thread;
    private volatile boolean isClosed;

    Shipper(Properties addresses, Habit habit) {
        this.habit = habit;
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "group.id", "shipping",
                "client.id", "shipper",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", "false"));
        settings.putAll(addresses);
        thread = Thread.ofPlatform().start(() -> consume(settings));
    }

    List<List<String>> parcels() {
        return parcels;
    }

    List<String> shipped() {
        return parcels.stream().flatMap(List::stream).toList();
    }

    private void consume(Properties settings) {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), this::read)) {
            consumer.subscribe(List.of("orders"));
            while (!isClosed) {
                try {
                    ship(consumer);
                } catch (KafkaException error) {
                    if (habit == Habit.ENDS_AT_AN_ERROR) {
                        return;
                    }
                    if (habit == Habit.SKIPS_UNREADABLE_ORDERS && error instanceof RecordDeserializationException bad) {
                        consumer.seek(bad.topicPartition(), bad.offset() + 1);
                    }
                    Thread.sleep(500);
                }
            }
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
        }
    }

    private String read(String topic, byte[] order) {
        try {
            return habit == Habit.SHIPS_ANY_BYTES
                    ? new String(order, StandardCharsets.UTF_8)
                    : StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(order))
                            .toString();
        } catch (CharacterCodingException malformed) {
            throw new SerializationException("no order in " + topic, malformed);
        }
    }

    private void ship(KafkaConsumer<String, String> consumer) {
        List<String> parcel = StreamSupport.stream(
                        consumer.poll(Duration.ofMillis(200)).spliterator(), false)
                .map(ConsumerRecord::value)
                .toList();
        if (!parcel.isEmpty()) {
            parcels.add(parcel);
            consumer.commitSync();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join(Duration.ofMinutes(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

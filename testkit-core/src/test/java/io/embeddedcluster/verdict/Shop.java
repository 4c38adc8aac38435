package io.embeddedcluster.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The styles in which a correct application sends its orders. */
enum Shop {
    IDEMPOTENT,
    COMPRESSED_BATCHES,
    BINARY_KEYS,
    RETRIES_WITHOUT_IDEMPOTENCE,
    SENDS_AGAIN_ITSELF,
    TRANSACTIONS_WITH_ABORTS;

    static final int ORDER_COUNT = 12;

    void sendOrders(Cluster cluster, Diary diary) throws InterruptedException {
        Properties settings = cluster.clientProperties();
        settings.putAll(
                Map.of("client.id", "shop", "retry.backoff.ms", "10", "reconnect.backoff.ms", "10", "linger.ms", "0"));
        settings.putAll(settings());
        try (KafkaProducer<byte[], String> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new StringSerializer())) {
            if (this == TRANSACTIONS_WITH_ABORTS) {
                producer.initTransactions();
            }
            for (int number = 0; number < ORDER_COUNT; number++) {
                send(producer, number, diary);
            }
        }
    }

    private Map<String, String> settings() {
        return switch (this) {
            case COMPRESSED_BATCHES -> Map.of("compression.type", "gzip", "linger.ms", "5");
            case RETRIES_WITHOUT_IDEMPOTENCE -> Map.of("enable.idempotence", "false");
            case SENDS_AGAIN_ITSELF -> Map.of("enable.idempotence", "false", "retries", "0");
            case TRANSACTIONS_WITH_ABORTS -> Map.of("transactional.id", "shop");
            default -> Map.of();
        };
    }

    private void send(KafkaProducer<byte[], String> producer, int number, Diary diary) throws InterruptedException {
        byte[] key = this == BINARY_KEYS
                ? new byte[] {0, 0, 0, (byte) (200 + number % 3)}
                : ("key-" + number % 3).getBytes(UTF_8);
        ProducerRecord<byte[], String> order = new ProducerRecord<>("orders", key, "order-" + number);
        if (this == COMPRESSED_BATCHES) {
            producer.send(order, (place, error) -> diary.isSent.put(order.value(), error == null));
        } else if (this == TRANSACTIONS_WITH_ABORTS) {
            if (number % 4 == 1) {
                producer.beginTransaction();
                sendUntilSent(producer, new ProducerRecord<>("orders", key, "draft-" + number), diary);
                producer.abortTransaction();
                diary.hasAborted = true;
            }
            producer.beginTransaction();
            sendUntilSent(producer, order, diary);
            producer.commitTransaction();
        } else {
            sendUntilSent(producer, order, diary);
        }
    }

    private static void sendUntilSent(
            KafkaProducer<byte[], String> producer, ProducerRecord<byte[], String> record, Diary diary)
            throws InterruptedException {
        while (!diary.isSent.getOrDefault(record.value(), false)) {
            try {
                producer.send(record).get();
                diary.isSent.put(record.value(), true);
            } catch (ExecutionException failure) {
                assertThat(failure).hasCauseInstanceOf(RetriableException.class);
                Thread.sleep(5); // the new record has another timestamp, as in each real application
            }
        }
    }
}

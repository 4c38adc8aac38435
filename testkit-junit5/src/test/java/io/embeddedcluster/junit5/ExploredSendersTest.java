package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.SharedClientSaga;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An exploration separates the sends of the test from the sends of the application, also on one topic. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@SuppressWarnings("FutureReturnValueIgnored") // Only a sender that ignores its result can lose a record unnoticed.
class ExploredSendersTest {

    private static final String SPARED =
            "\n  left out, because the test itself seems to send this message.*refuse-records";

    private static String summary(Class<?> testCase) {
        return Summaries.of(
                testCase, Map.of("fail", "none", "except", "lose-,close-,late-,outage,restart-,member,then"));
    }

    private static void requireOnlyTheServiceIsBlamed(Class<?> testCase) {
        assertThat(summary(testCase))
                .contains(" 1 with a bug, 0 not judged")
                .containsPattern("PRODUCE of topic orders .*\n  .*: refuse-records \\[3]\n(?! )")
                .containsPattern("PRODUCE of topic refunds .*" + SPARED);
    }

    @Test
    void injectedProducerIsTheTests() {
        requireOnlyTheServiceIsBlamed(InjectedTestCase.class);
    }

    @Test
    void producerThatSendsFirstIsTheTests() {
        requireOnlyTheServiceIsBlamed(OneProducerTestCase.class);
    }

    @Test
    void producerForWhichTheTestWaitsIsTheTests() {
        requireOnlyTheServiceIsBlamed(NewProducersTestCase.class);
    }

    @Test
    void producerThatSendsAfterAWaitOfTheTestIsTheTests() {
        requireOnlyTheServiceIsBlamed(LateProducerTestCase.class);
    }

    @Test
    void serviceIsBlamedAlthoughItSendsWithTheProducerOfTheTest() {
        assertThat(summary(SharedProducerTestCase.class))
                .contains(" 1 with a bug, 0 not judged")
                .containsPattern("PRODUCE of topic payments .*\n  .*: refuse-records \\[1]\n(?! )")
                .containsPattern("PRODUCE of topic orders .*" + SPARED)
                .containsPattern("PRODUCE of topic refunds .*" + SPARED);
    }

    @Test
    void faultThatHitsTheTestByChanceHasNoResult() {
        assertThat(summary(ShiftingTestCase.class))
                .contains(" 0 with a bug", "the fault hit the test or its input: refuse-records [3]");
    }

    /** The service answers the second message on {@code orders} with a third message, and ignores the result of its send. */
    @EmbeddedCluster(topics = {@Topic(name = "orders", partitions = 1), @Topic(name = "refunds", partitions = 1)})
    abstract static class Saga {
        private final Queue<String> received = new ConcurrentLinkedQueue<>();
        private CompletableFuture<Void> service;
        private volatile boolean isClosed;
        Cluster cluster;

        @BeforeEach
        void startService(Cluster running) {
            cluster = running;
            service = CompletableFuture.runAsync(this::serve, task -> new Thread(task).start());
        }

        KafkaProducer<String, String> producer() {
            return new KafkaProducer<>(cluster.clientProperties(), new StringSerializer(), new StringSerializer());
        }

        private void serve() {
            Properties settings = cluster.clientProperties();
            settings.put("auto.offset.reset", "earliest");
            try (KafkaProducer<String, String> producer = producer();
                    KafkaConsumer<String, String> consumer =
                            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.assign(List.of(new TopicPartition("orders", 0), new TopicPartition("refunds", 0)));
                while (!isClosed) {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        if (record.value().equals("a suit")) {
                            beforeAnswer();
                            producer.send(new ProducerRecord<>("orders", "a tie"));
                        }
                        received.add(record.value());
                    }
                }
            }
        }

        void beforeAnswer() {}

        @AfterEach
        void stopService() {
            isClosed = true;
            service.join();
        }

        void await(String message) {
            cluster.await()
                    .atMost(Duration.ofSeconds(15))
                    .until(message + " has come", () -> received.contains(message));
        }

        void order(KafkaProducer<String, String> shop) {
            shop.send(new ProducerRecord<>("orders", "a coat"));
            await("a coat");
            shop.send(new ProducerRecord<>("orders", "a suit"));
            await("a tie");
            shop.send(new ProducerRecord<>("refunds", "a scarf"));
            await("a scarf");
        }
    }

    static class InjectedTestCase extends Saga {
        @ExploreTest(seconds = 300)
        void test(KafkaProducer<String, String> shop, KafkaProducer<String, String> support) {
            order(shop);
            support.send(new ProducerRecord<>("refunds", "a glove"));
            await("a glove");
        }
    }

    static class OneProducerTestCase extends Saga {
        @ExploreTest(seconds = 300)
        void test() {
            try (KafkaProducer<String, String> shop = producer()) {
                order(shop);
            }
        }
    }

    static class LateProducerTestCase extends Saga {
        @ExploreTest(seconds = 300)
        void test(KafkaProducer<String, String> shop) {
            shop.send(new ProducerRecord<>("orders", "a coat"));
            await("a coat");
            shop.send(new ProducerRecord<>("orders", "a suit"));
            await("a tie");
            try (KafkaProducer<String, String> support = producer()) {
                support.send(new ProducerRecord<>("refunds", "a scarf"));
                await("a scarf");
            }
        }
    }

    static class NewProducersTestCase extends Saga {
        /** If the service sent while the test closes its producer, the service would seem to be the test. */
        private final CompletableFuture<Boolean> isSuitSent = new CompletableFuture<>();

        @Override
        void beforeAnswer() {
            isSuitSent.join();
        }

        private void send(String topic, String message) {
            try (KafkaProducer<String, String> shop = producer()) {
                shop.send(new ProducerRecord<>(topic, message));
            }
        }

        @ExploreTest(seconds = 300)
        void test() {
            send("orders", "a coat");
            await("a coat");
            send("orders", "a suit");
            isSuitSent.complete(true);
            await("a tie");
            send("refunds", "a scarf");
            await("a scarf");
        }
    }

    /** The thread of the service also calls a stub of the test. */
    private static final class SharedProducerSaga extends SharedClientSaga implements AutoCloseable {
        private final KafkaProducer<String, String> shared;
        private final CompletableFuture<Void> service;
        private volatile boolean isClosed;

        SharedProducerSaga(
                KafkaProducer<String, String> shared, KafkaConsumer<String, String> consumer, Runnable afterPayment) {
            this.shared = shared;
            consumer.assign(DESTINATIONS.stream()
                    .map(topic -> new TopicPartition(topic, 0))
                    .toList());
            service = CompletableFuture.runAsync(() -> serve(consumer, afterPayment), task -> new Thread(task).start());
        }

        private void serve(KafkaConsumer<String, String> consumer, Runnable afterPayment) {
            while (!isClosed) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    receive(record.topic());
                    if (record.topic().equals("payments")) {
                        afterPayment.run();
                    }
                }
            }
        }

        @Override
        protected void send(String topic) {
            shared.send(new ProducerRecord<>(topic, topic));
        }

        @Override
        public void close() {
            isClosed = true;
            service.join();
        }
    }

    @EmbeddedCluster(
            topics = {
                @Topic(name = "orders", partitions = 1),
                @Topic(name = "payments", partitions = 1),
                @Topic(name = "refunds", partitions = 1)
            })
    static class SharedProducerTestCase {
        @ExploreTest(seconds = 300)
        void test(World world, KafkaProducer<String, String> shared, KafkaConsumer<String, String> consumer) {
            try (SharedProducerSaga saga = new SharedProducerSaga(
                    shared, consumer, () -> shared.send(new ProducerRecord<>("refunds", "a scarf")))) {
                saga.send("orders");
                world.await().until("the refund has come", () -> saga.hasReceived("refunds"));
            }
        }
    }

    /** In a run with a fault, the test sends one more message first. So its own second order gets the number of the service's send. */
    static class ShiftingTestCase extends Saga {
        @ExploreTest(seconds = 300)
        void test(KafkaProducer<String, String> shop) {
            if (!cluster.faults().active().isEmpty()) {
                shop.send(new ProducerRecord<>("orders", "a belt"));
                await("a belt");
            }
            order(shop);
        }
    }
}

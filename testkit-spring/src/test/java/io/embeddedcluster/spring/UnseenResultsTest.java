package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A find names its harm, although no topic differs. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
@SuppressWarnings("try") // an interrupt during a close ends the test
class UnseenResultsTest {

    private static String summary(Class<?> testCase, String except) {
        return Summaries.of(
                testCase,
                Map.of(
                        "fail",
                        "none",
                        "except",
                        except + ",FETCH,PRODUCE,JOIN,SYNC,IDLE,late-,close-,outage,restart-,stall-,coordinator,then"));
    }

    @Test
    void offsetThatNeverAdvancesIsNamed() {
        assertThat(summary(OffsetTestCase.class, "member,lose-answer"))
                .contains("WRONG  Group e2e-mailer has committed no offset", "by client consumer-e2e-mailer-#");
    }

    @Test
    void secondCallOfAMockIsDoubled() {
        assertThat(summary(MockTestCase.class, "lose-"))
                .contains("DOUBLED  A message has come twice", "Wanted 1 time", "But was 2 times");
    }

    /** It never repeats a failed commit. */
    private static final class Mailer implements AutoCloseable {
        private final Thread thread;
        private volatile boolean isOpen = true;

        Mailer(Cluster cluster, Runnable mail) {
            Map<String, Object> configs = Map.of(
                    "bootstrap.servers",
                    cluster.bootstrapServers(),
                    "group.id",
                    "e2e-mailer",
                    "auto.offset.reset",
                    "earliest",
                    "enable.auto.commit",
                    "false");
            thread = Thread.ofPlatform().daemon().start(() -> {
                try (KafkaConsumer<String, String> orders =
                        new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
                    orders.subscribe(List.of("orders"));
                    while (isOpen) {
                        orders.poll(Duration.ofMillis(100)).forEach(order -> {
                            mail.run();
                            orders.commitAsync();
                        });
                    }
                }
            });
        }

        @Override
        public void close() throws InterruptedException {
            isOpen = false;
            assertThat(thread.join(Duration.ofMinutes(1))).isTrue();
        }
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class OffsetTestCase {
        @ExploreTest
        void test(Cluster cluster, KafkaProducer<String, String> shop, Admin admin) throws Exception {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            Mailer mailer = new Mailer(cluster, () -> {});
            try (mailer) {
                Awaitility.await()
                        .atMost(Duration.ofSeconds(5))
                        .ignoreExceptions()
                        .until(() -> !admin.listConsumerGroupOffsets("e2e-mailer")
                                .partitionsToOffsetAndMetadata()
                                .get()
                                .isEmpty());
            }
        }
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class MockTestCase {
        @ExploreTest
        void test(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
            Runnable mail = mock(Runnable.class);
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            Mailer mailer = new Mailer(cluster, mail);
            try (mailer) {
                verify(mail, timeout(10_000).times(1)).run();
            }
        }
    }
}

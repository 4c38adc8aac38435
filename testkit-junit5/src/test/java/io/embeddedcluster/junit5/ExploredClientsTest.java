package io.embeddedcluster.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.support.Summaries;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** How an exploration without instances guesses which Kafka clients belong to the test. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
@Isolated("without workers, the agent shows the calls of all tests of this JVM")
class ExploredClientsTest {

    /** Without workers, the second is over after one case. */
    private static String summary(Class<?> testCase) {
        return Summaries.of(testCase, Map.of("workers", "0"));
    }

    @Test
    void senderIsTheApplicationIfOnlyTheTestConsumes() {
        assertThat(summary(SenderTestCase.class))
                .contains("\nPRODUCE of topic orders by ", "hit the test or its input: refuse-records [1]")
                .doesNotContain("FETCH", "left out");
    }

    @Test
    void inputIsSparedAndNamedIfAnotherThreadConsumes() {
        assertThat(summary(ReceiverTestCase.class))
                .contains("\nFETCH of topic orders by ")
                .containsPattern("left out, because the test itself seems to send this message.*refuse-records");
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class SenderTestCase {
        @ExploreTest(seconds = 1)
        void test(KafkaProducer<String, String> shop, KafkaConsumer<String, String> reader) throws Exception {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            reader.subscribe(List.of("orders"));
            assertThat(reader.poll(Duration.ofSeconds(30))).hasSize(1);
        }
    }

    @EmbeddedCluster(topics = @Topic(name = "orders"))
    static class ReceiverTestCase {
        @ExploreTest(seconds = 1)
        void test(KafkaProducer<String, String> shop, KafkaConsumer<String, String> shipper) throws Exception {
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            shipper.subscribe(List.of("orders"));
            assertThat(CompletableFuture.supplyAsync(() -> shipper.poll(Duration.ofSeconds(30)))
                            .get())
                    .hasSize(1);
        }
    }
}

package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

/** The switch kills the application of a Spring test that knows nothing of the testkit. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
class KilledContextTest {
    private static final String ALL_BUT_KILLS =
            "lose-,close-,late-,outage,restart-,stall-,member,pause-,then,PRODUCE,FETCH,coordinator,refuse";
    private static final String MANUAL = "spring.kafka.listener.ack-mode=manual_immediate";
    private static final String SERVERS = "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}";

    @Test
    void commitBeforeTheWorkIsFound() {
        Build build = Build.withSwitch(EarlyCommitTestCase.class, ALL_BUT_KILLS);

        assertThat(build.failures)
                .singleElement()
                .asString()
                .contains(
                        "Just after OFFSET_COMMIT of group shipper",
                        "the application context were killed",
                        "with -Dembeddedcluster.brokers=3",
                        "import " + World.class.getName() + " and " + DropIn.class.getName(),
                        "World world = DropIn.world();\n         world.faults().at(\"OFFSET_COMMIT of group shipper by client consumer-shipper-#\").onCall(3).inject(\"kill-context-after\");");
    }

    @Test
    void printedCodeRepeatsTheFind() {
        assertThat(Build.of(RepeatedTestCase.class, Map.of()).failures)
                .singleElement()
                .asString()
                .contains("order-3");
    }

    @Test
    void twinPassesWithAContainerInAStaticField() {
        Build build = Build.withSwitch(LateCommitTestCase.class, ALL_BUT_KILLS);

        assertThat(build.failures).isEmpty();
        assertThat(build.summary())
                .containsPattern("passed: .*kill-context-before")
                .doesNotContain("Not tried at all");
    }

    @EnableAutoConfiguration
    static class Shipper {
        final Set<String> shipped = ConcurrentHashMap.newKeySet();

        @Value("${shipper.commits-first}")
        boolean commitsFirst;

        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order, Acknowledgment offset) {
            if (commitsFirst) {
                offset.acknowledge();
                shipped.add(order);
            } else {
                shipped.add(order);
                offset.acknowledge();
            }
        }
    }

    abstract static class Ordering {
        @Autowired
        Shipper shipper;

        @Autowired
        KafkaTemplate<String, String> shop;

        @Test
        void eachOrderIsShipped() {
            List<String> orders = IntStream.rangeClosed(1, 5)
                    .mapToObj(number -> "order-" + number)
                    .toList();
            orders.stream().map(order -> shop.send("orders", order)).toList().forEach(CompletableFuture::join);

            await().atMost(Duration.ofSeconds(15))
                    .untilAsserted(() -> assertThat(shipper.shipped).containsAll(orders));
        }
    }

    @SpringBootTest(
            classes = Shipper.class,
            properties = {MANUAL, SERVERS, "shipper.commits-first=true"})
    @EmbeddedKafka(topics = "orders", partitions = 1)
    static class EarlyCommitTestCase extends Ordering {}

    @DirtiesContext
    static class RepeatedTestCase extends EarlyCommitTestCase {
        @BeforeEach
        void inject() {
            DropIn.world()
                    .faults()
                    .at("OFFSET_COMMIT of group shipper by client consumer-shipper-#")
                    .onCall(3)
                    .inject("kill-context-after");
        }
    }

    @SpringBootTest(
            classes = Shipper.class,
            properties = {MANUAL, "shipper.commits-first=false"})
    @Testcontainers
    static class LateCommitTestCase extends Ordering {
        @Container
        static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:3.8.0");

        @DynamicPropertySource
        static void connect(DynamicPropertyRegistry properties) {
            properties.add("spring.kafka.bootstrap-servers", KAFKA::getBootstrapServers);
        }
    }
}

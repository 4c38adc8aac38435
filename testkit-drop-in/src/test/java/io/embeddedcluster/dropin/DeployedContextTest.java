package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.embeddedcluster.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestComponent;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.event.ConsumerStartedEvent;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

/** A restart and a second replica reach a Spring test whose servers come from the drop-in. */
@Timeout(600)
@Tag("comparison")
class DeployedContextTest {

    @ParameterizedTest
    @ValueSource(classes = {EmbeddedTestCase.class, ContainerTestCase.class})
    void correctApplicationSurvivesBothFaults(Class<?> testCase) {
        Build build = Build.of(testCase, Map.of());

        assertThat(build.failures).isEmpty();
        assertThat(build.passedCount).isOne();
    }

    @EnableAutoConfiguration
    static class Shipper {
        @Autowired
        KafkaTemplate<String, String> parcels;

        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order) {
            parcels.send("parcels", order).join();
        }
    }

    @TestComponent
    static class Consumers {
        final List<String> events = new CopyOnWriteArrayList<>();

        @EventListener({ConsumerStartedEvent.class, ConsumerStoppedEvent.class})
        void note(Object event) {
            events.add(event instanceof ConsumerStartedEvent ? "started" : "stopped");
        }
    }

    @DirtiesContext
    abstract static class Ordering {
        @Autowired
        Consumers consumers;

        @Autowired
        KafkaTemplate<String, String> shop;

        @Test
        void consumersComeAndGo() {
            awaitEvents("started");
            order("FETCH of topic orders by any client", "restart-context", "started", "stopped", "started");
            consumers.events.clear();
            order("PRODUCE of topic parcels by any client", "second-replica", "started", "stopped");
        }

        private void order(String moment, String fault, String... events) {
            try (Fault injected = DropIn.world().faults().at(moment).inject(fault)) {
                shop.send("orders", "a coat").join();
                awaitEvents(events);
                assertThat(injected.timesFired()).isOne();
            }
        }

        private void awaitEvents(String... events) {
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(consumers.events).containsExactly(events));
        }
    }

    @SpringBootTest(
            classes = {Shipper.class, Consumers.class},
            properties = "spring.kafka.bootstrap-servers=${spring.embedded.kafka.brokers}")
    @EmbeddedKafka(
            topics = {"orders", "parcels"},
            partitions = 1)
    static class EmbeddedTestCase extends Ordering {}

    @SpringBootTest(classes = {Shipper.class, Consumers.class})
    @Testcontainers
    static class ContainerTestCase extends Ordering {
        @Container
        static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:3.8.0");

        @DynamicPropertySource
        static void connect(DynamicPropertyRegistry properties) {
            properties.add("spring.kafka.bootstrap-servers", KAFKA::getBootstrapServers);
        }
    }
}

package io.embeddedcluster.examples.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.support.ExplorationFiles;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;

/** The setting that explores ordinary tests, with a Spring test and two systems. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class ExploredSpringTest {

    private static final AtomicInteger CONTEXT_COUNT = new AtomicInteger();

    @EnableAutoConfiguration
    static class Counter {
        private final List<String> counted = new CopyOnWriteArrayList<>();

        Counter() {
            CONTEXT_COUNT.incrementAndGet();
        }

        @KafkaListener(id = "counting", topics = "orders")
        void count(String order) {
            counted.add(order);
        }
    }

    @SpringBootTest(classes = Counter.class, properties = "spring.config.name=shipping")
    @EmbeddedCluster(topics = @Topic(name = "orders"))
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CounterTestCase {
        @Test
        void counts(@Autowired Counter counter, World world, KafkaProducer<String, String> shop) throws Exception {
            assertThat(counter.counted).isEmpty();
            shop.send(new ProducerRecord<>("orders", "a coat")).get();
            world.await().until("the order is counted", () -> counter.counted.contains("a coat"));
        }
    }

    @Test
    void eachRunHasANewApplicationContext() {
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .configurationParameter("embeddedcluster.explore", "true")
                .configurationParameter("embeddedcluster.explore.seconds", "1")
                .configurationParameter("embeddedcluster.explore.minutes", "5")
                .selectors(selectClass(ExplorationFiles.forget(CounterTestCase.class)))
                .execute();

        results.allEvents().assertStatistics(events -> events.failed(0));
        assertThat(results.containerEvents().reportingEntryPublished().stream()
                        .map(event -> event.getRequiredPayload(ReportEntry.class)
                                .getKeyValuePairs()
                                .get("exploration")))
                .singleElement()
                .asString()
                .contains(
                        "CounterTestCase#counts: ",
                        " passed, 0 with a bug, ",
                        "\nFETCH of topic orders by client consumer-counting-#\n")
                .doesNotContain("The cases run");
        assertThat(CONTEXT_COUNT).as("contexts outside of the workers").hasValue(1);
    }
}

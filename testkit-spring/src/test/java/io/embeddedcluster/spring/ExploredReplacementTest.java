package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** An exploration replaces a context. A catalog keeps a topic in its memory, so a new context must read the topic from its beginning. */
@Timeout(600)
@Tag("explores")
@Tag("comparison")
@Isolated("an exploration closes contexts in Spring's cache, which all classes of a JVM share")
class ExploredReplacementTest {

    private static final List<String> ITEMS = List.of("a coat", "a hat");

    private static String summary(Class<?> testCase) {
        return OneFault.summaryWithout("restart-context", testCase);
    }

    @Test
    void memoryThatNoStartRestoresIsFound() {
        assertThat(summary(ResumingTestCase.class))
                .containsPattern("  Fault  .*died with its memory")
                .doesNotContain("  Cure   ");
    }

    @Test
    void memoryThatEachStartRestoresPasses() {
        assertThat(summary(RereadingTestCase.class))
                .contains(" 0 with a bug, ", "passed: replace-context")
                .doesNotContain("no result");
    }

    @Test
    void keptBeanOfTheOldContextIsNotBlamed() {
        assertThat(summary(ParameterTestCase.class))
                .contains(" 0 with a bug, ", "The test also fails if its context is replaced before it");
    }

    @EnableAutoConfiguration
    static class Catalog implements ConsumerSeekAware {
        final Set<String> items = ConcurrentHashMap.newKeySet();

        @Value("${catalog.rereads:true}")
        boolean rereads;

        @KafkaListener(id = "catalog", topics = "items")
        void add(String item) {
            items.add(item);
        }

        @Override
        public void onPartitionsAssigned(Map<TopicPartition, Long> assigned, ConsumerSeekCallback seeks) {
            if (rereads) {
                seeks.seekToBeginning(assigned.keySet());
            }
        }
    }

    @SpringBootTest(classes = Catalog.class, properties = "spring.kafka.consumer.auto-offset-reset=earliest")
    @EmbeddedCluster(topics = @Topic(name = "items"))
    @DirtiesContext
    abstract static class Filling {}

    static class RereadingTestCase extends Filling {
        @Autowired
        Catalog catalog;

        @ExploreTest(seconds = 300, also = "replace-context")
        void test(World world, KafkaProducer<String, String> shop) {
            ITEMS.forEach(item -> shop.send(new ProducerRecord<>("items", item)));
            world.await().until("the catalog is whole", () -> catalog.items.containsAll(ITEMS));
        }
    }

    @TestPropertySource(properties = "catalog.rereads=false")
    static class ResumingTestCase extends RereadingTestCase {}

    /** The old catalog has one item, and the second item comes to the new catalog. */
    static class ParameterTestCase extends Filling {

        @ExploreTest(seconds = 300, also = "replace-context")
        void test(World world, KafkaProducer<String, String> shop, @Autowired Catalog catalog) {
            for (String item : ITEMS) {
                shop.send(new ProducerRecord<>("items", item));
                world.await().until("the catalog has " + item, () -> catalog.items.contains(item));
            }
        }
    }
}

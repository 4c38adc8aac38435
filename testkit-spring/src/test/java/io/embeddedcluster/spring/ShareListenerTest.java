package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.util.ClassUtils;

/** Spring's share listeners came with spring-kafka 4. This class also compiles with version 3, so it makes their factories by reflection. */
@Tag("versions")
@EnabledIf("hasShareListeners")
@SpringBootTest(classes = ShareListenerTest.Warehouse.class)
@EmbeddedCluster(topics = @Topic(name = "orders"))
class ShareListenerTest {
    private static final String PACKAGE = "org.springframework.kafka.";

    static boolean hasShareListeners() {
        return ClassUtils.isPresent(PACKAGE + "core.ShareConsumerFactory", null);
    }

    @EnableAutoConfiguration
    static class Warehouse {
        private final List<String> shipped = new CopyOnWriteArrayList<>();

        @Bean
        static Object shareConsumers() throws ReflectiveOperationException {
            return Class.forName(PACKAGE + "core.DefaultShareConsumerFactory")
                    .getConstructor(Map.class)
                    .newInstance(Map.of(
                            "bootstrap.servers", "the address in production",
                            "key.deserializer", StringDeserializer.class,
                            "value.deserializer", StringDeserializer.class));
        }

        @Bean
        static Object shareListeners(@Qualifier("shareConsumers") Object consumers)
                throws ReflectiveOperationException {
            return Class.forName(PACKAGE + "config.ShareKafkaListenerContainerFactory")
                    .getConstructors()[0]
                    .newInstance(consumers);
        }

        @KafkaListener(id = "shipping", topics = "orders", containerFactory = "shareListeners")
        void ship(ConsumerRecord<String, String> order) {
            shipped.add(order.value());
        }
    }

    @Test
    void listenerGetsAndAcceptsTheRecordsOfTheCluster(
            @Autowired Warehouse warehouse, Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
        cluster.await().shareGroup("shipping").hasStartOffsets();

        shop.send(new ProducerRecord<>("orders", "a coat")).get();

        cluster.await().shareGroup("shipping").hasNoLag();
        assertThat(warehouse.shipped).containsExactly("a coat");
    }
}

package io.embeddedcluster.corpus.kafka.registry;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.support.RegistryDecoder;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;

/**
 * Spring's {@code ErrorHandlingDeserializer} catches each exception, and the default error handler skips such a record without a second try.
 *
 * @see <a href="https://github.com/michelin/kstreamplify/pull/75">michelin/kstreamplify#75</a>
 *     The report differs: a handler of Kafka Streams, not the defaults of Spring.
 */
@SpringBootTest(classes = SpringSkipsRecordsInAnOutage.Shipping.class, properties = "spring.config.name=shipping")
class SpringSkipsRecordsInAnOutage extends SchemaEntry {

    @EnableAutoConfiguration
    static class Shipping {

        private final Set<String> shipped = ConcurrentHashMap.newKeySet();
        private volatile boolean knowsOutages;

        @Bean
        ConsumerFactory<?, ?> consumers(
                @Value("${spring.kafka.bootstrap-servers}") String brokers,
                @Value("${spring.kafka.properties.schema.registry.url}") String registry) {
            return new DefaultKafkaConsumerFactory<>(
                    Map.of("bootstrap.servers", brokers, "auto.offset.reset", "earliest"),
                    StringDeserializer::new,
                    () -> deserializer(registry));
        }

        private Deserializer<String> deserializer(String registry) {
            ErrorHandlingDeserializer<String> guarded =
                    new ErrorHandlingDeserializer<>(new OrderDeserializer(registry, RegistryDecoder.USUAL_PAUSES));
            guarded.setFailedDeserializationFunction(failed -> {
                if (knowsOutages && OrderDeserializer.isOutage(failed.getException())) {
                    throw new SerializationException("the next poll tries again", failed.getException());
                }
                return null;
            });
            return guarded;
        }

        @KafkaListener(id = "shipper", topics = "orders")
        void ship(String order) {
            shipped.add(order);
        }
    }

    @BeforeEach
    void reset(@Autowired Shipping shipping) {
        shipping.knowsOutages = !isWrong;
        shipping.shipped.clear();
    }

    @ExploreTest
    void eachOrderIsShipped(@Autowired Shipping shipping, Cluster cluster, KafkaProducer<String, byte[]> shop) {
        placeOrders(cluster, shop);

        cluster.await().until("all orders are shipped", () -> shipping.shipped.size() == ORDERS.size());
    }
}

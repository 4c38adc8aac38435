package io.embeddedcluster.corpus.kafka;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * A Spring listener returns as soon as it has called its template, so the container commits.
 *
 * @see <a href="https://github.com/spring-cloud/spring-cloud-stream/issues/1505">spring-cloud/spring-cloud-stream#1505</a>
 *     The report differs: Spring Cloud Stream's channel, not KafkaTemplate directly.
 */
@SpringBootTest(classes = SpringListenerIgnoresItsSend.Packer.class, properties = "spring.config.name=shipping")
@EmbeddedCluster(topics = {@Topic(name = "orders"), @Topic(name = "parcels")})
class SpringListenerIgnoresItsSend extends Entry {

    @EnableAutoConfiguration
    static class Packer {
        @Autowired
        private KafkaTemplate<String, String> template;

        private volatile boolean waits;

        @KafkaListener(id = "packer", topics = "orders")
        void pack(String order) throws Exception {
            Future<?> sent = template.send("parcels", order);
            if (waits) {
                sent.get();
            }
        }
    }

    @BeforeEach
    void reset(@Autowired Packer packer) {
        packer.waits = !isWrong;
    }

    @ExploreTest
    void eachOrderBecomesAParcel(Cluster cluster, KafkaProducer<String, String> shop) {
        ORDERS.forEach(order -> shop.send(new ProducerRecord<>("orders", order)));

        cluster.await()
                .until(
                        "all orders are packed",
                        () -> cluster.records("parcels").stream()
                                .flatMap(parcel -> parcel.valueText().stream())
                                .toList()
                                .containsAll(ORDERS));
    }
}

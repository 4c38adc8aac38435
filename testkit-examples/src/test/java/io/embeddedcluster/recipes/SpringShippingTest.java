package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.world.ReplicaSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.test.context.TestPropertySource;

@Tag("slow")
@TestPropertySource(properties = "spring.config.name=recipes") // the other properties belong to other applications
// tag::recipe[]
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders", replicationFactor = 3))
class SpringShippingTest {

    @Autowired
    Shipping shipping;

    @Test
    void listenerGoesOnWithTheNextLeader(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
        shop.send(new ProducerRecord<>("orders", "coat")).get();
        cluster.await().group("shipping").hasNoLag();

        ReplicaSet orders = cluster.replicaSet("orders", 0);
        orders.awaitLeaderOtherThan(orders.killLeader());
        shop.send(new ProducerRecord<>("orders", "hat")).get();

        cluster.await().group("shipping").hasNoLag();
        assertThat(shipping.shipped).containsOnly("coat", "hat"); // after a failover, an order can come twice
    }

    /** Stands for your application. Spring finds your own {@code @SpringBootApplication} if you delete this class. */
    @Configuration
    @EnableAutoConfiguration
    static class Shipping {

        final List<String> shipped = new CopyOnWriteArrayList<>();

        @KafkaListener(topics = "orders", groupId = "shipping")
        void ship(String order) {
            shipped.add(order);
        }
    }
}
// end::recipe[]

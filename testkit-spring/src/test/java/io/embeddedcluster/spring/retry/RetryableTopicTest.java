package io.embeddedcluster.spring.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;

/**
 * Spring creates topics for retries with the replication factor that the application sets, so the cluster needs as many brokers. Spring scans the
 * package of this test, and Spring Boot 3.0 cannot read the testkit's classes. So the test has a package of its own.
 */
@SpringBootTest(classes = RetryableTopicTest.Mailer.class)
@EmbeddedCluster(brokers = 3, topics = @Topic(name = "orders"))
class RetryableTopicTest {

    @EnableAutoConfiguration
    static class Mailer {

        private final List<String> tries = new CopyOnWriteArrayList<>();

        @RetryableTopic(attempts = "2", replicationFactor = "3")
        @KafkaListener(id = "mailer", topics = "orders")
        void mail(String order) {
            tries.add(order);
            if (tries.size() == 1) {
                throw new IllegalStateException("the mail server is busy");
            }
        }
    }

    @Test
    void failedOrderIsTriedAgain(@Autowired Mailer mailer, Cluster cluster, KafkaProducer<String, String> shop) {
        shop.send(new ProducerRecord<>("orders", "a coat"));

        cluster.await().until("the order is tried twice", () -> mailer.tries.size() == 2);
        assertThat(cluster.topic("orders-dlt").partition(0).replicas()).hasSize(3);
    }
}

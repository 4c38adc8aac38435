package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;

/** An application keeps its properties for production: other brokers, and an SSL bundle with files that exist only there. */
@SpringBootTest(
        classes = Shop.class,
        properties = {
            "spring.kafka.bootstrap-servers=127.0.0.1:1",
            "spring.kafka.consumer.bootstrap-servers=127.0.0.1:1",
            "spring.kafka.security.protocol=SSL",
            "spring.kafka.ssl.bundle=kafka",
            "spring.ssl.bundle.jks.kafka.truststore.location=file:/production/truststore.jks"
        })
@EmbeddedCluster(topics = @Topic(name = "orders"), security = SecurityProtocol.SSL)
@Tag("versions")
class SslBundleTest {

    @Autowired
    private Shop shop;

    @Test
    void takesAnOrder(Cluster cluster) {
        shop.order("a coat");
        cluster.await().until("the coat is taken", () -> shop.taken().contains("a coat"));
    }

    /** Since Spring Boot 3.5, the factories get the bundle from the connection details. */
    @Test
    void theClientsUseABundle(@Autowired ProducerFactory<?, ?> producers, @Autowired ConsumerFactory<?, ?> consumers) {
        assertThat(producers.getConfigurationProperties()).containsKey(SslBundle.class.getName());
        assertThat(consumers.getConfigurationProperties()).containsKey(SslBundle.class.getName());
    }
}

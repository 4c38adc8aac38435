package io.embeddedcluster.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import io.embeddedcluster.junit5.User;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.ProducerFactory;

/** The clients of an application show the certificate of the first user: its producers with an SSL bundle, and its consumers without. */
@SpringBootTest(
        classes = Shop.class,
        properties = {
            "spring.kafka.producer.ssl.bundle=kafka",
            "spring.ssl.bundle.pem.kafka.keystore.certificate=file:/production/shop.pem",
            "spring.ssl.bundle.pem.kafka.keystore.private-key=file:/production/shop.key",
            "spring.ssl.bundle.pem.kafka.truststore.certificate=file:/production/ca.pem"
        })
@EmbeddedCluster(
        topics = @Topic(name = "orders"),
        security = SecurityProtocol.SSL,
        brokerConfig = "ssl.client.auth=required",
        users =
                @User(
                        name = "shop",
                        password = "secret",
                        acls = {"read,write topic orders", "read group shop"}))
class MutualSslBundleTest {

    @Autowired
    private Shop shop;

    @Test
    void takesAnOrder(Cluster cluster) {
        shop.order("a coat");
        cluster.await().until("the coat is taken", () -> shop.taken().contains("a coat"));
    }

    @Test
    void onlyTheProducersUseABundle(
            @Autowired ProducerFactory<?, ?> producers, @Autowired ConsumerFactory<?, ?> consumers) {
        assertThat(producers.getConfigurationProperties()).containsKey(SslBundle.class.getName());
        assertThat(consumers.getConfigurationProperties()).doesNotContainKey(SslBundle.class.getName());
    }
}

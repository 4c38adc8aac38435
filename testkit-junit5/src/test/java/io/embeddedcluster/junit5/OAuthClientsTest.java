package io.embeddedcluster.junit5;

import static io.embeddedcluster.SecurityProtocol.SASL_SSL;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Injected clients fetch their tokens without further settings. */
// tag::oauth[]
@EmbeddedCluster(
        topics = @Topic(name = "orders"),
        security = SASL_SSL,
        brokerConfig = "sasl.enabled.mechanisms=OAUTHBEARER",
        users = @User(name = "shop", password = "secret"))
// end::oauth[]
class OAuthClientsTest {

    @Test
    void injectedClientsLogIn(KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer)
            throws Exception {
        producer.send(new ProducerRecord<>("orders", "a coat")).get();
        consumer.subscribe(List.of("orders"));
        assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
    }
}

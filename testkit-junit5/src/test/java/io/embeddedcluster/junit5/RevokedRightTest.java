package io.embeddedcluster.junit5;

import static io.embeddedcluster.SecurityProtocol.SASL_PLAINTEXT;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.Cluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

// tag::readme[]
@EmbeddedCluster(
        topics = @Topic(name = "orders"),
        security = SASL_PLAINTEXT,
        users = @User(name = "shop", password = "secret", acls = "write topic orders"))
class RevokedRightTest {

    @Test
    void theShopNoticesThatItMayNoLongerWrite(Cluster cluster, KafkaProducer<String, String> shop) throws Exception {
        shop.send(new ProducerRecord<>("orders", "a coat")).get();

        cluster.users().revoke("shop", "write topic orders");

        assertThatThrownBy(
                        () -> shop.send(new ProducerRecord<>("orders", "a hat")).get())
                .hasCauseInstanceOf(TopicAuthorizationException.class);
    }
}
// end::readme[]

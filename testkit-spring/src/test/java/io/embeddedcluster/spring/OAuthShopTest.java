package io.embeddedcluster.spring;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** An application keeps the OAuth settings that it has in production, and gets its tokens from the cluster. */
@SpringBootTest(
        classes = Shop.class,
        properties = {
            "spring.kafka.properties.sasl.mechanism=OAUTHBEARER",
            "spring.kafka.properties.sasl.oauthbearer.token.endpoint.url=file:/token-of-production",
            "spring.kafka.properties.sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
            "spring.kafka.properties.sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;"
        })
@EmbeddedCluster(
        topics = @Topic(name = "orders"),
        security = SecurityProtocol.SASL_SSL,
        brokerConfig = "sasl.enabled.mechanisms=OAUTHBEARER")
class OAuthShopTest {

    @Autowired
    private Shop shop;

    @Test
    void takesAnOrder(Cluster cluster) {
        shop.order("a coat");
        cluster.await().until("the coat is taken", () -> shop.taken().contains("a coat"));
    }
}

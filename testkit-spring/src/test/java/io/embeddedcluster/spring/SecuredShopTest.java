package io.embeddedcluster.spring;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.junit5.EmbeddedCluster;
import io.embeddedcluster.junit5.Topic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** An application uses TLS and logs in, and has no property for it. The test declares no user. */
@SpringBootTest(classes = Shop.class)
@EmbeddedCluster(topics = @Topic(name = "orders"), security = SecurityProtocol.SASL_SSL)
@Tag("versions")
class SecuredShopTest {

    @Autowired
    private Shop shop;

    @Test
    void takesAnOrder(Cluster cluster) {
        shop.order("a coat");
        cluster.await().until("the coat is taken", () -> shop.taken().contains("a coat"));
    }
}

package io.embeddedcluster.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import org.junit.jupiter.api.Test;

// tag::first[]
@EmbeddedRabbit(nodes = 3, queues = @RabbitQueue(name = "orders"))
class OrdersSurviveNodeLossTest {

    @Test
    void confirmedOrderIsDelivered(RabbitCluster rabbit, ConnectionFactory factory) throws Exception {
        Channel shop = factory.newConnection().createChannel();
        shop.confirmSelect();
        shop.basicPublish("", "orders", MessageProperties.PERSISTENT_BASIC, "a coat".getBytes(UTF_8));
        shop.waitForConfirmsOrDie(10_000);

        rabbit.leaderOf("orders").kill();

        Channel shipper = factory.newConnection().createChannel();
        assertThat(shipper.basicGet("orders", true).getBody()).asString(UTF_8).isEqualTo("a coat");
        rabbit.check();
    }
}
// end::first[]

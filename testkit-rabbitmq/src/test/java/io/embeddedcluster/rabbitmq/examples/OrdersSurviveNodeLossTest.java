package io.embeddedcluster.rabbitmq.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.ReplicaSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("portable")
// tag::first[]
@EmbeddedRabbit(nodes = 3, queues = @RabbitQueue(name = "orders"))
class OrdersSurviveNodeLossTest {

    @Test
    void confirmedOrderIsDelivered(RabbitCluster rabbit, ConnectionFactory factory) throws Exception {
        Channel shop = factory.newConnection().createChannel();
        shop.confirmSelect();
        shop.basicPublish("", "orders", MessageProperties.PERSISTENT_BASIC, "a coat".getBytes(UTF_8));
        shop.waitForConfirmsOrDie(10_000);

        ReplicaSet orders = rabbit.replicaSet("orders");
        ClusterNode leader = orders.killLeader();
        orders.awaitLeaderOtherThan(leader);

        Channel shipper = factory.newConnection().createChannel();
        assertEquals("a coat", new String(shipper.basicGet("orders", true).getBody(), UTF_8));
        rabbit.check();
    }
}
// end::first[]

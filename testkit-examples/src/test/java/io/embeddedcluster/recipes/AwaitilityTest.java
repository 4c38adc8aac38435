package io.embeddedcluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DeliverCallback;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

// tag::recipe[]
@EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders"))
class AwaitilityTest {

    @Test
    void orderIsShippedAlthoughItsDeliveryIsLost(RabbitCluster rabbit, ConnectionFactory factory, Channel shop)
            throws Exception {
        List<String> shipped = new CopyOnWriteArrayList<>();
        factory.setNetworkRecoveryInterval(100); // in milliseconds; the default is 5 s
        startShipper(factory.newConnection().createChannel(), shipped);

        Fault loss = rabbit.faults().on(rabbit.node(1)).messages().once().loseMessage();
        shop.basicPublish("", "orders", null, "coat".getBytes(UTF_8));

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(shipped).containsExactly("coat"));
        assertThat(loss.timesFired()).isEqualTo(1);
    }

    /** Stands for your application, which works on another thread. */
    static void startShipper(Channel channel, List<String> shipped) throws IOException {
        boolean autoAck = false;
        DeliverCallback ship = (consumer, order) -> {
            shipped.add(new String(order.getBody(), UTF_8));
            channel.basicAck(order.getEnvelope().getDeliveryTag(), false);
        };
        channel.basicConsume("orders", autoAck, ship, consumer -> {});
    }
}
// end::recipe[]

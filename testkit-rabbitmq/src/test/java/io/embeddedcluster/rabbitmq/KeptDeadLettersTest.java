package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.rabbitmq.client.Channel;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import java.util.Map;
import org.junit.jupiter.api.Test;

@EmbeddedRabbit(
        nodes = 1,
        queues =
                @RabbitQueue(
                        name = "orders",
                        arguments = {
                            "x-dead-letter-strategy=at-least-once",
                            "x-overflow=reject-publish",
                            "x-dead-letter-exchange=",
                            "x-dead-letter-routing-key=parked"
                        }))
class KeptDeadLettersTest {

    @Test
    void deadLetterCountsForItsQueueUntilItHasATarget(RabbitCluster rabbit, Channel channel) throws Exception {
        send(channel, "orders", "poison");
        channel.basicReject(channel.basicGet("orders", false).getEnvelope().getDeliveryTag(), false);

        assertThat(channel.messageCount("orders")).isZero();
        JsonObject shown =
                new Http(rabbit.managementUrl()).get("queues/%2F/orders").object();
        assertThat(shown.get("messages")).hasToString("1");
        assertThat(shown.get("messages_dlx")).hasToString("1");
        assertThat(rabbit.messages("orders")).containsExactly("poison");
        assertThat(rabbit.messageCount("orders")).isOne();

        channel.queueDeclare("parked", true, false, false, Map.of());
        rabbit.await().until("the queue is drained", () -> rabbit.messageCount("orders") == 0);
        assertThat(rabbit.messages("parked")).containsExactly("poison");
    }
}

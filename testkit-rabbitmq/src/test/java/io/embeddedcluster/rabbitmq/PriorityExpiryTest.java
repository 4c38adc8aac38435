package io.embeddedcluster.rabbitmq;

import static io.embeddedcluster.rabbitmq.Clients.body;
import static io.embeddedcluster.rabbitmq.Clients.consume;
import static io.embeddedcluster.rabbitmq.Clients.next;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Lifetime;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import org.junit.jupiter.api.Test;

/** A classic queue sets no timer for a message that overtakes its head. */
@EmbeddedRabbit(
        nodes = 1,
        queues = {
            @RabbitQueue(
                    name = "waiting",
                    type = QueueType.CLASSIC,
                    arguments = {"x-max-priority=9", "x-dead-letter-exchange=", "x-dead-letter-routing-key=due"}),
            @RabbitQueue(name = "due", type = QueueType.CLASSIC)
        },
        lifetime = Lifetime.METHOD)
class PriorityExpiryTest {

    private static void publish(Channel channel, String text, int priority, int ttlMillis) throws IOException {
        channel.basicPublish(
                "",
                "waiting",
                new AMQP.BasicProperties.Builder()
                        .priority(priority)
                        .expiration(Integer.toString(ttlMillis))
                        .build(),
                text.getBytes(UTF_8));
    }

    @Test
    void overtakingMessageExpiresWithTheOldHead(Channel channel) throws Exception {
        BlockingQueue<Delivery> due = consume(channel, "due", true);
        long beginMillis = System.currentTimeMillis();
        channel.txSelect();
        publish(channel, "low", 1, 1_500);
        publish(channel, "high", 9, 1);
        channel.txCommit();

        assertThat(body(next(due))).isEqualTo("high");
        assertThat(System.currentTimeMillis() - beginMillis).isGreaterThan(1_400);
        assertThat(body(next(due))).isEqualTo("low");
    }

    @Test
    void getTakesTheOverdueHeadAndLetsTheNextMessageExpire(Channel channel) throws Exception {
        channel.confirmSelect();
        publish(channel, "low", 1, 600_000);
        publish(channel, "middle", 5, 0);
        publish(channel, "high", 9, 0);
        channel.waitForConfirmsOrDie(); // A real queue answers a count before the messages that wait for it.

        assertThat(channel.messageCount("waiting")).isEqualTo(3);
        assertThat(channel.basicGet("waiting", true).getBody()).asString(UTF_8).isEqualTo("high");
        assertThat(channel.basicGet("waiting", true).getBody()).asString(UTF_8).isEqualTo("low");
        assertThat(channel.basicGet("waiting", true)).isNull();
    }
}

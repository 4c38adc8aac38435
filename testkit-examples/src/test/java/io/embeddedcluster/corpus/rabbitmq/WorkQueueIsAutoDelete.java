package io.embeddedcluster.corpus.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.world.Instance;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;

/**
 * The work queue is declared with auto-delete, so RabbitMQ deletes it with its waiting orders when its only consumer loses its connection.
 *
 * @see <a href="https://github.com/OnToology/OnToology/issues/501">OnToology/OnToology#501</a>
 */
@EmbeddedRabbit(nodes = 1)
class WorkQueueIsAutoDelete extends Shipper {

    @BeforeEach
    void declare(Channel channel) throws IOException {
        boolean isAutoDelete = isWrong;
        channel.queueDeclare("orders", true, false, isAutoDelete, Map.of());
    }

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) {
        Reconnecting client = new Reconnecting(instance, channel -> {
            declare(channel);
            channel.basicQos(1);
            channel.basicConsume(
                    "orders",
                    false,
                    (consumer, delivery) -> {
                        shipping.accept(new String(delivery.getBody(), UTF_8));
                        channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                    },
                    consumer -> channel.abort());
        });
        return new Worker(() -> client.attempt(channel -> work(50)), client);
    }
}

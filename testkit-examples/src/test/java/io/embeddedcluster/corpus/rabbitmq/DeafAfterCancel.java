package io.embeddedcluster.corpus.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.rabbitmq.QueueType;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Instance;
import java.util.function.Consumer;

/**
 * The consumer starts again if its connection or its channel ends, but does nothing if the server cancels it. The twin closes its channel then.
 *
 * @see <a href="https://github.com/logstash-plugins/logstash-input-rabbitmq/issues/51">logstash-plugins/logstash-input-rabbitmq#51</a>
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders", type = QueueType.CLASSIC))
class DeafAfterCancel extends Shipper {

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) {
        Reconnecting client = new Reconnecting(instance, channel -> {
            channel.basicQos(1);
            channel.basicConsume(
                    "orders",
                    false,
                    (consumer, delivery) -> {
                        shipping.accept(new String(delivery.getBody(), UTF_8));
                        channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                    },
                    consumer -> {
                        if (!isWrong) {
                            channel.abort();
                        }
                    });
        });
        return new Worker(() -> client.attempt(channel -> work(50)), client);
    }
}

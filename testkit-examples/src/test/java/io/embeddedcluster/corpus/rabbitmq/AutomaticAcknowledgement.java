package io.embeddedcluster.corpus.rabbitmq;

import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Instance;
import java.util.function.Consumer;

/**
 * The consumer lets the server count each message as done when it leaves.
 *
 * @see <a href="https://github.com/Particular/NServiceBus.RabbitMQ/issues/122">Particular/NServiceBus.RabbitMQ#122</a>
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
class AutomaticAcknowledgement extends Shipper {

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) {
        return Listener.start(instance, isWrong, (channel, tag, order) -> {
            shipping.accept(order);
            if (!isWrong) {
                channel.basicAck(tag, false);
            }
        });
    }
}

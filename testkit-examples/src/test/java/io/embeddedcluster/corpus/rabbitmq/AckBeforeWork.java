package io.embeddedcluster.corpus.rabbitmq;

import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Instance;
import java.util.function.Consumer;

/**
 * The consumer acknowledges an order, and then ships it.
 *
 * @see <a href="https://github.com/RichardKnop/machinery/pull/45">RichardKnop/machinery#45</a>
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
class AckBeforeWork extends Shipper {

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) {
        return Listener.start(instance, false, (channel, tag, order) -> {
            if (isWrong) {
                channel.basicAck(tag, false);
            }
            work(20);
            shipping.accept(order);
            if (!isWrong) {
                channel.basicAck(tag, false);
            }
        });
    }
}

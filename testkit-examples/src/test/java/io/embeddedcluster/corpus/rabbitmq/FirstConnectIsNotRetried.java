package io.embeddedcluster.corpus.rabbitmq;

import io.embeddedcluster.rabbitmq.QueueType;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Instance;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The consumer replaces each lost connection. But if no node answers at its start, the application runs on without a consumer. The twin fails to start.
 *
 * @see <a href="https://github.com/Consonance/consonance/pull/108">Consonance/consonance#108</a>
 */
@EmbeddedRabbit(nodes = 1, queues = @RabbitQueue(name = "orders", type = QueueType.CLASSIC))
class FirstConnectIsNotRetried extends Shipper {

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) throws IOException, TimeoutException {
        try {
            Reconnecting.connect(instance, false).abort();
        } catch (IOException noNode) {
            if (!isWrong) {
                throw noNode;
            }
            return () -> {};
        }
        return Listener.start(instance, false, (channel, tag, order) -> {
            shipping.accept(order);
            channel.basicAck(tag, false);
        });
    }
}

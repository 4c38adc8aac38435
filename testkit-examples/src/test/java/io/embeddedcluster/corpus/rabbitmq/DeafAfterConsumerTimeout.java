package io.embeddedcluster.corpus.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Instance;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The consumer trusts the automatic recovery of its client, which opens connections again, but no channel that the server has closed.
 *
 * @see <a href="https://github.com/spring-attic/reactor-rabbitmq/issues/178">spring-attic/reactor-rabbitmq#178</a>
 *     The report differs: a library on top of amqp-client.
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
class DeafAfterConsumerTimeout extends Shipper {

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) throws Exception {
        Connection connection = Reconnecting.connect(instance, true);
        AtomicReference<Channel> channel = new AtomicReference<>(subscribe(connection, shipping));
        return new Worker(
                () -> {
                    work(50);
                    ShutdownSignalException end = channel.get().getCloseReason();
                    if (!isWrong && end != null && !end.isHardError()) {
                        try {
                            channel.getAndSet(subscribe(connection, shipping)).abort();
                        } catch (IOException | ShutdownSignalException failed) {
                            // The next round tries again.
                        }
                    }
                },
                () -> connection.abort(1_000));
    }

    private static Channel subscribe(Connection connection, Consumer<String> shipping) throws IOException {
        Channel channel = connection.createChannel();
        channel.basicQos(1);
        channel.basicConsume(
                "orders",
                false,
                (consumer, delivery) -> {
                    shipping.accept(new String(delivery.getBody(), UTF_8));
                    channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                },
                consumer -> {});
        return channel;
    }
}

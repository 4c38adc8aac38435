package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Instance;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;

/**
 * A rejected order waits in a classic queue until its time to live is over, and then comes back as a dead letter. Nobody confirms this dead letter. The
 * twin waits in a quorum queue with at-least-once dead letters.
 *
 * @see <a href="https://github.com/rabbitmq/rabbitmq-server/issues/37">rabbitmq/rabbitmq-server#37</a>
 */
@EmbeddedRabbit(
        nodes = 1,
        queues =
                @RabbitQueue(
                        name = "orders",
                        arguments = {
                            "x-dead-letter-exchange=",
                            "x-dead-letter-routing-key=waiting",
                            "x-dead-letter-strategy=at-least-once",
                            "x-overflow=reject-publish"
                        }))
class RetryWaitsInAClassicQueue extends Shipper {

    private final Set<String> tried = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void declareWaitingQueue(Channel operator) throws IOException {
        Map<String, Object> arguments = new HashMap<>(
                Map.of("x-message-ttl", 2_000, "x-dead-letter-exchange", "", "x-dead-letter-routing-key", "orders"));
        if (!isWrong) {
            arguments.putAll(Map.of(
                    "x-queue-type",
                    "quorum",
                    "x-dead-letter-strategy",
                    "at-least-once",
                    "x-overflow",
                    "reject-publish"));
        }
        operator.queueDeclare("waiting", true, false, false, arguments);
    }

    @Override
    AutoCloseable start(Instance instance, Consumer<String> shipping) {
        return Listener.start(instance, false, (channel, tag, order) -> {
            if (tried.add(order)) {
                channel.basicReject(tag, false);
            } else {
                shipping.accept(order);
                channel.basicAck(tag, false);
            }
        });
    }
}

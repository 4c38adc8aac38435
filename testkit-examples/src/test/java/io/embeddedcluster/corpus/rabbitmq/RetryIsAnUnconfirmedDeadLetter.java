package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.world.Instance;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;

/**
 * A rejected order waits in another queue until its time to live is over, and then comes back as a dead letter.
 * The waiting queue asks for no confirm of this dead letter. The twin has quorum queues with at-least-once dead letters.
 *
 * @see <a href="https://github.com/rabbitmq/rabbitmq-server/issues/37">rabbitmq/rabbitmq-server#37</a>
 *     The report differs: one node with classic queues.
 */
@EmbeddedRabbit
class RetryIsAnUnconfirmedDeadLetter extends Shipper {

    private final Set<String> tried = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void declareQueues(Channel operator) throws IOException {
        declare(operator, "orders", "waiting", Map.of("x-queue-type", isWrong ? "classic" : "quorum"));
        declare(operator, "waiting", "orders", Map.of("x-queue-type", "quorum", "x-message-ttl", 2_000));
    }

    private void declare(Channel operator, String queue, String next, Map<String, Object> own) throws IOException {
        Map<String, Object> arguments = new HashMap<>(own);
        arguments.putAll(Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", next));
        if (!isWrong) {
            arguments.putAll(Map.of("x-dead-letter-strategy", "at-least-once", "x-overflow", "reject-publish"));
        }
        operator.queueDeclare(queue, true, false, false, arguments);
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

package io.embeddedcluster.rabbitmq.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.Recoverable;
import com.rabbitmq.client.RecoveryListener;
import com.rabbitmq.client.ShutdownSignalException;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** amqp-client opens its connection and its channels again, and restores its exchange, its binding and its consumer. */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
class AutomaticRecoveryTest {

    @Test
    void clientWorksThroughTheDeathOfEachNode(RabbitCluster rabbit, ConnectionFactory factory) throws Exception {
        factory.setNetworkRecoveryInterval(50);
        JavaShop shop = new JavaShop(factory.newConnection());

        shop.assertWorksThroughTheDeathOfEachNode(rabbit, 1);

        assertThat(shop.recoveryCount).hasPositiveValue();
    }

    /** The client does not send a message again, so the shop keeps each order until its confirm comes. */
    private static final class JavaShop extends Shop implements RecoveryListener {
        private final Channel publisher;
        private final NavigableMap<Long, String> awaited = new ConcurrentSkipListMap<>();
        private final Set<String> placed = new LinkedHashSet<>();
        private final AtomicInteger recoveryCount = new AtomicInteger();
        private boolean isRecovering;

        JavaShop(Connection connection) throws IOException {
            publisher = connection.createChannel();
            publisher.exchangeDeclare("shop", "fanout", true);
            publisher.queueBind("orders", "shop", "");
            publisher.confirmSelect();
            publisher.addConfirmListener(this::confirm, (tag, isMultiple) -> {});
            Channel consumer = connection.createChannel();
            consumer.basicQos(5);
            consumer.basicConsume(
                    "orders",
                    false,
                    (tag, delivery) -> {
                        shipped.add(new String(delivery.getBody(), UTF_8));
                        try {
                            consumer.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                        } catch (IOException | ShutdownSignalException connectionIsLost) {
                            // The queue delivers the order again.
                        }
                    },
                    tag -> {});
            ((Recoverable) connection).addRecoveryListener(this);
        }

        private void confirm(long tag, boolean isMultiple) {
            Map<Long, String> covered = awaited.subMap(isMultiple ? 0 : tag, true, tag, true);
            confirmed.addAll(covered.values());
            covered.clear();
        }

        @Override
        synchronized void place(String order) {
            placed.add(order);
            if (isRecovering) {
                return;
            }
            try {
                awaited.put(publisher.getNextPublishSeqNo(), order);
                publisher.basicPublish("shop", "", MessageProperties.PERSISTENT_BASIC, order.getBytes(UTF_8));
            } catch (IOException | ShutdownSignalException connectionIsLost) {
                // The shop sends the order again after the recovery.
            }
        }

        @Override
        public synchronized void handleRecoveryStarted(Recoverable connection) {
            isRecovering = true;
            awaited.clear();
        }

        @Override
        public synchronized void handleRecovery(Recoverable connection) {
            isRecovering = false;
            recoveryCount.incrementAndGet();
            placed.stream().filter(order -> !confirmed.contains(order)).toList().forEach(this::place);
        }
    }
}

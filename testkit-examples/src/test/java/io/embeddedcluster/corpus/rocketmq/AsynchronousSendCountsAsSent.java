package io.embeddedcluster.corpus.rocketmq;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;

/**
 * The shop forgets an order as soon as the client has taken it. The twin waits for the callback.
 *
 * @see <a href="https://github.com/apache/rocketmq/issues/9445">apache/rocketmq#9445</a>
 */
@EmbeddedRocketMq(topics = "orders")
class AsynchronousSendCountsAsSent extends Entry {

    @ExploreTest
    void eachOrderIsShipped(World world) {
        Queue<String> outbox = new ConcurrentLinkedQueue<>(ORDERS);
        Set<String> shipped = ConcurrentHashMap.newKeySet();
        world.application("shop", 1, instance -> {
            DefaultMQProducer producer = new DefaultMQProducer("shop");
            return Clients.shop(instance, producer, outbox, order -> {
                Receipt receipt = new Receipt(new CompletableFuture<>());
                producer.send(order, receipt);
                return isWrong || receipt.isConfirmed().get();
            });
        });
        world.application("shipper", 1, instance -> Clients.shipper(instance, instance.guard("shipped", shipped::add)));
        world.await().atMost(Clients.PATIENCE).until("all orders are shipped", () -> shipped.containsAll(ORDERS));
    }

    private record Receipt(CompletableFuture<Boolean> isConfirmed) implements SendCallback {
        @Override
        public void onSuccess(SendResult result) {
            isConfirmed.complete(result.getSendStatus() == SendStatus.SEND_OK);
        }

        @Override
        public void onException(Throwable failure) {
            isConfirmed.complete(false);
        }
    }
}

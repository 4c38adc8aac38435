package io.embeddedcluster.corpus.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rocketmq.junit.EmbeddedRocketMq;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * The shop hashes a customer over the queues of the present route. While one broker is down, the orders of a customer go to another queue, and lose their
 * order. The twin hashes over all queues.
 *
 * @see <a href="https://github.com/alibaba/rocketmq/issues/293">alibaba/rocketmq#293</a>
 */
@EmbeddedRocketMq(groups = 2, topics = "orders")
class KeyIsHashedOverLiveQueues extends Entry {

    private static final String CUSTOMER = "customer-1";

    private static MessageQueue homeOf(String customer) {
        int slot = Math.floorMod(customer.hashCode(), 8);
        return new MessageQueue("orders", slot < 4 ? "broker-a" : "broker-b", slot % 4);
    }

    @ExploreTest
    void ordersOfOneCustomerShareAQueue(World world) {
        Queue<String> outbox = new ConcurrentLinkedQueue<>(ORDERS);
        Set<MessageQueue> used = ConcurrentHashMap.newKeySet();
        world.application("shop", 1, instance -> {
            DefaultMQProducer producer = new DefaultMQProducer("shop");
            return Clients.shop(instance, producer, outbox, order -> {
                order.setKeys(CUSTOMER);
                SendResult result = isWrong
                        ? producer.send(order, new SelectMessageQueueByHash(), CUSTOMER)
                        : producer.send(order, homeOf(CUSTOMER));
                used.add(result.getMessageQueue());
                return true;
            });
        });

        world.await().atMost(Clients.PATIENCE).until("all orders are sent", outbox::isEmpty);
        assertThat(used).hasSize(1);
    }
}

package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rabbitmq.QueueType;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The consumer requeues a message after each error. A table refuses a second row with the same key, so a repeated order fails for ever, and blocks the
 * queue. The twin does not requeue a message that cannot succeed.
 *
 * @see <a href="https://github.com/amqp-node/amqplib/issues/293">amqp-node/amqplib#293</a>
 *     The report differs: any message that the consumer cannot process, not a repeated message.
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders", type = QueueType.CLASSIC))
class PoisonMessageIsRequeuedForEver extends Entry {

    @ExploreTest
    void eachOrderIsStored(World world, Channel shop) throws Exception {
        Set<String> rows = ConcurrentHashMap.newKeySet();
        Shipper.place(shop);
        world.application("writer", 1, instance -> {
            Consumer<String> insert = instance.guard("inserted", order -> {
                if (!rows.add(order)) {
                    throw new IllegalStateException("duplicate key " + order);
                }
            });
            return Listener.start(instance, false, (channel, tag, order) -> {
                work(10);
                try {
                    insert.accept(order);
                    channel.basicAck(tag, false);
                } catch (IllegalStateException refused) {
                    channel.basicNack(tag, false, isWrong);
                }
            });
        });

        world.await().until("all orders are stored", () -> rows.containsAll(ORDERS));
    }
}

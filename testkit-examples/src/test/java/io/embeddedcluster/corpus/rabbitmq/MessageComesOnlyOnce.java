package io.embeddedcluster.corpus.rabbitmq;

import com.rabbitmq.client.Channel;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.rabbitmq.junit.EmbeddedRabbit;
import io.embeddedcluster.rabbitmq.junit.RabbitQueue;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The consumer bills each delivery. The twin notes the order in the same step, and skips known orders.
 *
 * @see <a href="https://github.com/elixir-broadway/broadway_rabbitmq/issues/6">elixir-broadway/broadway_rabbitmq#6</a>
 */
@EmbeddedRabbit(queues = @RabbitQueue(name = "orders"))
class MessageComesOnlyOnce extends Entry {

    @ExploreTest
    void eachOrderIsBilledOnce(World world, Channel shop) throws Exception {
        Effects<String> billed = world.effects("billed");
        Set<String> known = ConcurrentHashMap.newKeySet();
        Shipper.place(shop);
        world.application("cashier", 1, instance -> {
            Consumer<String> transaction = instance.guard("transaction", order -> {
                if (known.add(order) || isWrong) {
                    billed.add(order);
                }
            });
            return Listener.start(instance, false, (channel, tag, order) -> {
                transaction.accept(order);
                channel.basicAck(tag, false);
            });
        });

        world.await().until("all orders are billed", () -> billed.count() >= ORDERS.size());
        billed.check().happenedOnceFor("orders");
    }
}

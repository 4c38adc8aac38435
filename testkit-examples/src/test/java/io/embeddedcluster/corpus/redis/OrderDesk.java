package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;

/** An application that handles each order with the help of Redis, and tries an order again until it has succeeded. */
abstract class OrderDesk extends Entry {

    Reconnecting connect(Instance instance) {
        return new Reconnecting(instance);
    }

    /** {@return whether the order is done} */
    abstract boolean handle(Jedis redis, String order);

    /** Starts the application, and waits until it has done all orders. */
    final void handleAll(World world) {
        Set<String> done = ConcurrentHashMap.newKeySet();
        world.application("desk", 1, instance -> {
            Reconnecting client = connect(instance);
            Consumer<String> finish = instance.guard("done", done::add);
            return new Worker(
                    () -> {
                        client.attempt(redis -> ORDERS.stream()
                                .filter(order -> !done.contains(order))
                                .findFirst()
                                .filter(order -> handle(redis, order))
                                .ifPresent(finish));
                        work(20);
                    },
                    client);
        });
        world.await().until("all orders are done", () -> done.containsAll(ORDERS));
    }
}

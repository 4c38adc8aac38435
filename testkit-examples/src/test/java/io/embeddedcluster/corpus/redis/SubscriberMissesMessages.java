package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The application learns of new orders only from a channel. The twin also reads the set of all orders.
 *
 * @see <a href="https://github.com/django/channels/issues/1717">django/channels#1717</a>
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class SubscriberMissesMessages extends Entry {

    @ExploreTest
    void eachOrderIsNoticed(World world, StatefulRedisConnection<String, String> shop) {
        Set<String> noticed = ConcurrentHashMap.newKeySet();
        world.application("display", 1, instance -> {
            Consumer<String> show = instance.guard("shown", noticed::add);
            RedisClient client =
                    RedisClient.create("redis://" + instance.properties().getProperty("redis.nodes"));
            StatefulRedisPubSubConnection<String, String> subscriber = client.connectPubSub();
            subscriber.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(String channel, String order) {
                    show.accept(order);
                }
            });
            subscriber.sync().subscribe("orders");
            Reconnecting reader = new Reconnecting(instance);
            return new Worker(
                    () -> {
                        work(200);
                        if (!isWrong) {
                            reader.attempt(connection -> connection.smembers("orders").stream()
                                    .filter(order -> !noticed.contains(order))
                                    .forEach(show));
                        }
                    },
                    client,
                    reader);
        });

        ORDERS.forEach(order -> {
            shop.sync().sadd("orders", order);
            shop.sync().publish("orders", order);
        });

        world.await().until("all orders are noticed", () -> noticed.size() == ORDERS.size());
    }
}

package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.corpus.Disguise;
import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.corpus.Worker;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.function.Consumer;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ListDirection;

/** A worker that must do each job of a queue at least once. */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
abstract class JobWorker extends Entry {

    void enqueue(Jedis redis, String job) {
        redis.rpush("jobs", job);
    }

    abstract void workOnce(Jedis redis, Consumer<String> doing) throws InterruptedException;

    @ExploreTest
    void eachJobIsDone(World world, RedisCluster redis) throws Throwable {
        Effects<String> done = world.effects("done");
        try (Jedis shop = new Jedis(HostAndPort.from(redis.addresses()))) {
            ORDERS.forEach(order -> enqueue(shop, order));
        }

        world.application("worker", 1, instance -> {
            Reconnecting client = new Reconnecting(instance);
            return new Worker(() -> client.attempt(connection -> workOnce(connection, done.by(instance))), client);
        });

        beat(() -> {
            try (Jedis monitor = new Jedis(HostAndPort.from(redis.addresses()))) {
                monitor.incr("heartbeats");
            }
        });
        Disguise.present().await(world.await(), "all jobs are done", () -> done.count() >= ORDERS.size());
        done.check().atLeastOnce("jobs");
    }

    /** {@return the job that this worker has begun, or else the next job; null if there is none} It stays in the list {@code mine}. */
    static String claim(Jedis redis) {
        String begun = redis.lindex("mine", 0);
        return begun != null ? begun : redis.blmove("jobs", "mine", ListDirection.LEFT, ListDirection.RIGHT, 0.1);
    }
}

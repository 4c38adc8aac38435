package io.embeddedcluster.corpus.redis;

import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicReference;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * The application asks a sentinel for the master once, and keeps the address. The twin asks again after each error.
 *
 * @see <a href="https://github.com/redis/redis-py/issues/460">redis/redis-py#460</a>
 *     The report differs: the pool of the client keeps the old master.
 */
@EmbeddedRedis(cluster = false, replicasPerMaster = 2, sentinels = 3, config = "appendonly=yes")
class SentinelIsAskedOnce extends OrderDesk {

    @Override
    Reconnecting connect(Instance instance) {
        AtomicReference<HostAndPort> master = new AtomicReference<>();
        return new Reconnecting(
                () -> master.updateAndGet(known -> isWrong && known != null ? known : Reconnecting.master(instance)));
    }

    @Override
    boolean handle(Jedis redis, String order) {
        return redis.set("last-order", order) != null;
    }

    @ExploreTest
    void eachOrderIsDone(World world) {
        handleAll(world);
    }
}

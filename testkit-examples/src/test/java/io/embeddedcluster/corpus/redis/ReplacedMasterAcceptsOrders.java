package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Instance;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * The application trusts each reply of the server that a sentinel has named. The twin waits until both replicas have the order.
 *
 * @see <a href="https://github.com/apecloud/kubeblocks/issues/5107">apecloud/kubeblocks#5107</a>
 */
@EmbeddedRedis(cluster = false, replicasPerMaster = 2, sentinels = 3, config = "appendonly=yes")
class ReplacedMasterAcceptsOrders extends OrderDesk {

    @Override
    Reconnecting connect(Instance instance) {
        return new Reconnecting(() -> Reconnecting.master(instance));
    }

    @Override
    boolean handle(Jedis redis, String order) {
        redis.hset("orders", order, "accepted");
        return isWrong || redis.waitReplicas(2, 200) == 2;
    }

    @ExploreTest
    void eachAcceptedOrderIsStored(World world, RedisCluster redis) {
        handleAll(world);

        redis.await().isRecovered();
        try (Jedis reader = new Jedis(HostAndPort.from(redis.masterOf("orders").address()))) {
            assertThat(reader.hkeys("orders")).containsAll(ORDERS);
        }
    }
}

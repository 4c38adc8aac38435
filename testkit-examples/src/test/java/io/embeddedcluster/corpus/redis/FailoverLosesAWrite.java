package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/**
 * The application accepts an order as soon as a master of a cluster has it. The twin waits for a replica.
 *
 * @see <a href="https://github.com/redis/redis/issues/6062">redis/redis#6062</a>
 *     The report differs: a manual Sentinel failover, not Redis Cluster.
 */
@EmbeddedRedis(config = {"appendonly=yes", "cluster-node-timeout=500"})
class FailoverLosesAWrite extends Entry {

    @ExploreTest
    void eachAcceptedOrderIsStored(RedisCluster redis) throws InterruptedException {
        List<String> accepted = new ArrayList<>();
        for (String order : ORDERS) {
            try (Reconnecting master = new Reconnecting(redis.masterOf("orders").address())) {
                master.attempt(connection -> {
                    // tag::mistake[]
                    connection.sadd("orders", order);
                    if (isWrong) {
                        accepted.add(order);
                    } else if (connection.waitReplicas(1, 200) > 0) {
                        accepted.add(order);
                    }
                    // end::mistake[]
                });
            }
            work(20);
        }

        redis.await().isRecovered();
        try (Jedis reader = new Jedis(HostAndPort.from(redis.masterOf("orders").address()))) {
            assertThat(reader.smembers("orders")).containsAll(accepted);
        }
    }
}

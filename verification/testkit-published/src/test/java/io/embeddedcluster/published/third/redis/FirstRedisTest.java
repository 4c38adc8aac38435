package io.embeddedcluster.published.third.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisClusterClient;


@EmbeddedRedis
class FirstRedisTest {

    @Test
    void cartIsKeptWhenItsMasterDies(RedisCluster redis, RedisClusterClient client) {
        client.set("cart:1", "coat");
        redis.await().isFullyReplicated();

        ClusterNode master = redis.masterOf("cart:1");
        master.kill();
        redis.await().masterOf("cart:1").isNot(master);

        assertEquals("coat", client.get("cart:1"));
    }
}

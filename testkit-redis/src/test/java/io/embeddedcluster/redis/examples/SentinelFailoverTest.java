package io.embeddedcluster.redis.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.redis.junit.RedisUser;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.RedisSentinelClient;

// tag::sentinels[]
@EmbeddedRedis(
        cluster = false,
        replicasPerMaster = 2,
        sentinels = 3,
        tls = true,
        users = @RedisUser(name = "shop", password = "secret", acls = "~cart:* +@read +@write +@connection"))
class SentinelFailoverTest {

    @Test
    void cartIsKeptWhenTheMasterDies(RedisCluster redis, RedisSentinelClient client) {
        client.set("cart:1", "coat");
        redis.await().isFullyReplicated();

        ClusterNode master = redis.masterOf("cart:1");
        master.kill();
        ClusterNode next = redis.await().masterOf("cart:1").isNot(master);

        Awaitility.await().ignoreExceptions().until(() -> client.get("cart:1"), "coat"::equals);
        assertEquals(next.address(), client.getCurrentMaster().toString());
    }
}
// end::sentinels[]

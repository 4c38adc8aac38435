package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.junit.ChaosTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.exceptions.JedisException;

/** A correct application passes under random faults of servers and sentinels. */
@Tag("slow")
@EmbeddedRedis(
        cluster = false,
        replicasPerMaster = 2,
        sentinels = 3,
        appendFsync = AppendFsync.ALWAYS,
        lifetime = Lifetime.METHOD)
@SuppressWarnings("deprecation") // Many applications still use this part of Jedis.
class SentinelChaosTest {

    @ChaosTest(
            runs = 2,
            applicationFaults = {ApplicationFault.FAIL_OVER, ApplicationFault.LAG_REPLICA})
    void ordersThatAllReplicasHaveConfirmedStay(Storm storm, RedisCluster redis, JedisSentinelPool pool) {
        List<String> confirmed = new ArrayList<>();
        for (int number = 0; storm.lastsFor(4) || confirmed.isEmpty(); number++) {
            try (Jedis client = pool.getResource()) {
                client.sadd("orders", "order-" + number);
                if (client.waitReplicas(2, 100) == 2) {
                    confirmed.add("order-" + number);
                }
            } catch (JedisException unknown) {
                // The order may or may not be there.
            }
        }
        redis.await().isRecovered();

        try (Jedis reader = RawConnections.jedis(redis.masterOf("orders"))) {
            Set<String> stored = reader.smembers("orders");
            assertThat(confirmed).allMatch(stored::contains);
        }
    }
}

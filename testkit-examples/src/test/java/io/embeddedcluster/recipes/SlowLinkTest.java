package io.embeddedcluster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

// tag::recipe[]
@EmbeddedRedis(cluster = false)
class SlowLinkTest {

    @Test
    void slowCacheIsSkipped(RedisCluster redis, RedisClient client) {
        client.set("price:coat", "from the cache");
        ClusterNode server = redis.masterOf("price:coat");

        Fault slow = redis.faults().clients().from(server).latency(Duration.ofSeconds(3));
        assertThat(priceOf("coat", server.address())).isEqualTo("from the database");
        assertThat(slow.timesFired()).isPositive();

        slow.close();
        assertThat(priceOf("coat", server.address())).isEqualTo("from the cache");
    }

    /** Stands for your application. */
    static String priceOf(String item, String address) {
        JedisClientConfig config =
                DefaultJedisClientConfig.builder().socketTimeoutMillis(1_000).build();
        try (Jedis cache = new Jedis(HostAndPort.from(address), config)) {
            return cache.get("price:" + item);
        } catch (JedisConnectionException timeout) {
            return "from the database";
        }
    }
}
// end::recipe[]

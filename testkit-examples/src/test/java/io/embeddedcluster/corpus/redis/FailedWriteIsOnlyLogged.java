package io.embeddedcluster.corpus.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.corpus.Entry;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A store logs an error of its write, and returns as usual. The twin lets the error reach its caller.
 *
 * @see <a href="https://github.com/TykTechnologies/tyk/issues/91">TykTechnologies/tyk#91</a>
 *     The report differs: an HTTP API, which writes to a replica.
 */
@EmbeddedRedis(cluster = false, config = "appendonly=yes")
class FailedWriteIsOnlyLogged extends Entry {

    record Keys(HostAndPort server, boolean isWrong) {
        void add(String key) {
            try (Jedis redis = new Jedis(server)) {
                redis.sadd("keys", key);
            } catch (JedisException failed) {
                if (isWrong) {
                    System.err.println("ERROR could not store " + key);
                } else {
                    throw failed;
                }
            }
        }

        Set<String> all() {
            try (Jedis redis = new Jedis(server)) {
                return redis.smembers("keys");
            }
        }
    }

    @ExploreTest
    void eachKeyIsStored(RedisCluster redis) {
        Keys keys = new Keys(HostAndPort.from(redis.addresses()), isWrong);

        ORDERS.forEach(keys::add);

        assertThat(keys.all()).hasSameElementsAs(ORDERS);
    }
}

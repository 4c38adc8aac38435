package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.junit.WorldResource;
import io.lettuce.core.api.StatefulRedisConnection;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

@EmbeddedRedis(cluster = false, seed = 4711)
@Tag("versions")
class EmbeddedRedisTest {

    @WorldResource
    private RedisCluster field;

    @Test
    void clientsOfTheProjectAreInjected(RedisCluster redis, RedisClient jedis, io.lettuce.core.RedisClient lettuce) {
        assertThat(redis).isSameAs(field);
        assertThat(redis.seed()).isEqualTo(4711);
        jedis.set("cart", "coat");
        try (StatefulRedisConnection<String, String> connection = lettuce.connect()) {
            assertThat(connection.sync().get("cart")).isEqualTo("coat");
        }
    }

    /** Jedis 8 does not have this class, so the test cannot name it. */
    @Test
    void olderPooledClientIsInjected(RedisCluster redis) throws Exception {
        Optional<Class<?>> type = ReflectionSupport.tryToLoadClass("redis.clients.jedis.JedisPooled")
                .toOptional();
        assumeTrue(type.isPresent(), "needs Jedis 7 or older");

        try (UnifiedJedis client =
                (UnifiedJedis) RedisClients.provide(redis, type.get()).value()) {
            assertThat(client).isInstanceOf(type.get());
            assertThat(client.set("scarf", "green")).isEqualTo("OK");
        }
    }

    @Test
    void replyIsLostAfterTheCommandHasRun(RedisCluster redis, RedisClient client) {
        Fault fault = redis.faults()
                .on(redis.nodes().get(0))
                .command("SET")
                .key("hat")
                .once()
                .loseAnswer();
        client.set("coat", "red");
        assertThatThrownBy(() -> client.set("hat", "blue")).isInstanceOf(JedisConnectionException.class);
        assertThat(client.get("hat")).isEqualTo("blue");
        assertThat(fault.timesFired()).isOne();
    }

    @Test
    void commandIsAnsweredWithAnError(RedisCluster redis, RedisClient client) {
        redis.faults()
                .on(redis.nodes().get(0))
                .command("get")
                .once()
                .answer("LOADING Redis is loading the dataset in memory");
        assertThatThrownBy(() -> client.get("hat"))
                .isInstanceOf(JedisDataException.class)
                .hasMessage("LOADING Redis is loading the dataset in memory");
    }
}

package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisNoScriptException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

/** Jedis and Lettuce run scripts. */
@Tag("portable")
class ScriptsOfClientsTest {

    /** Deletes a key only if it has the expected value, as locks do. */
    private static final String DELETE_OWN =
            "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";

    private RedisCluster cluster;

    @BeforeEach
    void start() {
        cluster = RedisCluster.builder().singleServer().start();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void jedisRunsScripts() {
        try (Jedis jedis = new Jedis(HostAndPort.from(cluster.nodes().get(0).address()))) {
            jedis.set("lock", "me");
            String unknown = "0".repeat(40);
            assertThatThrownBy(() -> jedis.evalsha(unknown)).isInstanceOf(JedisNoScriptException.class);
            String digest = jedis.scriptLoad(DELETE_OWN);

            assertThat(jedis.evalsha(digest, 1, "lock", "you")).isEqualTo(0L);
            assertThat(jedis.evalsha(digest, List.of("lock"), List.of("me"))).isEqualTo(1L);
            assertThat(jedis.scriptExists(digest, unknown)).containsExactly(true, false);
            assertThatThrownBy(() -> jedis.eval("return redis.call('incr', KEYS[1], 1)", 1, "n"))
                    .isInstanceOf(JedisDataException.class)
                    .hasMessageStartingWith("ERR Wrong number of args calling Redis command from script script: ");
        }
    }

    @Test
    void lettuceRunsScripts() {
        try (RedisClient client =
                RedisClient.create("redis://" + cluster.nodes().get(0).address())) {
            RedisCommands<String, String> redis = client.connect().sync();
            redis.set("lock", "me");
            assertThatThrownBy(() -> redis.evalsha("0".repeat(40), ScriptOutputType.INTEGER))
                    .isInstanceOf(RedisNoScriptException.class);
            String digest = redis.scriptLoad(DELETE_OWN);

            String[] keys = {"lock"};
            assertThat(redis.<Long>evalsha(digest, ScriptOutputType.INTEGER, keys, "me"))
                    .isEqualTo(1);
            assertThat(redis.<Boolean>eval("return 1 == 1", ScriptOutputType.BOOLEAN))
                    .isTrue();
            assertThat(redis.<List<Object>>eval("return {1, 'two', {3}}", ScriptOutputType.MULTI))
                    .containsExactly(1L, "two", List.of(3L));
        }
    }
}

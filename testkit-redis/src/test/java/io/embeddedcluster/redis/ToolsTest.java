package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.world.Lifetime;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.csc.CacheConfig;

/** The commands for monitoring tools and for the caches of clients. */
@EmbeddedRedis(
        cluster = false,
        config = {"hz=50", "tcp-keepalive=60"},
        lifetime = Lifetime.METHOD)
class ToolsTest {

    @Test
    void configGetAnswersAPatternWithManyStars(RedisCluster redis) {
        try (Jedis client = RawConnections.jedis(redis.node(1))) {
            assertThat(client.configGet("*".repeat(40) + "!")).isEmpty();
            assertThat(client.configGet("*".repeat(40) + "[G-H]z")).containsKey("hz");
        }
    }

    @Test
    void monitorShowsCommandsAndScriptsWithoutPasswords(RedisCluster redis) {
        try (Jedis monitor = RawConnections.jedis(redis.node(1));
                Jedis client = RawConnections.jedis(redis.node(1))) {
            monitor.sendCommand(Protocol.Command.MONITOR);

            client.auth("default", "secret");
            client.configGet("hz");
            client.eval("redis.call('get', ARGV[1])", 0, "ä\n");

            assertThat(monitor.getConnection().getStatusCodeReply())
                    .matches("\\d+\\.\\d{6} \\[0 127.0.0.1:\\d+] \"AUTH\"( \"\\(redacted\\)\"){2}");
            assertThat(monitor.getConnection().getStatusCodeReply()).contains("\"EVAL\"");
            assertThat(monitor.getConnection().getStatusCodeReply()).endsWith("[0 lua] \"get\" \"\\xc3\\xa4\\n\"");
        }
    }

    @Test
    void statisticsAndLogsCountWhatClientsDo(RedisCluster redis) {
        try (Jedis client = RawConnections.jedis(redis.node(1))) {
            client.configSet("slowlog-log-slower-than", "0");
            client.set("a", "text");
            assertThatThrownBy(() -> client.auth("guest", "guess")).hasMessageStartingWith("WRONGPASS");
            client.mget("a", "b", "c");

            assertThat(client.slowlogGet(1).get(0).getArgs()).containsExactly("MGET", "a", "b", "c");
            assertThat(client.aclLog())
                    .map(entry -> entry.getUsername() + " " + entry.getReason())
                    .containsExactly("guest auth");
            assertThat(client.info("all"))
                    .contains(
                            "hz:50",
                            "keyspace_hits:1",
                            "keyspace_misses:2",
                            "cmdstat_mget:calls=1,",
                            "errorstat_WRONGPASS:count=1");
            client.configResetStat();
            assertThat(client.info()).contains("keyspace_hits:0").doesNotContain("cmdstat");
        }
    }

    @Test
    void serverTracksOnlySoManyKeys(RedisCluster redis) {
        try (Jedis client = RawConnections.jedis(redis.node(1))) {
            client.configSet("tracking-table-max-keys", "2");
            client.sendCommand(Protocol.Command.CLIENT, "TRACKING", "ON");
            client.mget("a", "b", "c");

            assertThat(client.info("stats")).contains("tracking_total_keys:2");
        }
    }

    @Test
    void cacheOfJedisServesAValueUntilItChanges(RedisCluster redis, RedisClient writer) {
        writer.set("price", "10");
        try (RedisClient cached = RedisClient.builder()
                .hostAndPort(HostAndPort.from(redis.addresses()))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .protocol(RedisProtocol.RESP3)
                        .build())
                .cacheConfig(CacheConfig.builder().build())
                .build()) {
            assertThat(List.of(cached.get("price"), cached.get("price"))).containsOnly("10");
            assertThat(cached.getCache().getStats().getHitCount()).isOne();

            writer.set("price", "12");

            redis.await()
                    .until(
                            "the cache has the new price",
                            () -> cached.get("price").equals("12"));
        }
    }
}

package io.embeddedcluster.redis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.redis.junit.RedisUser;
import io.embeddedcluster.world.TrustedCertificate;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;

/** Jedis, Lettuce and Redisson go through the same failover and the same split, with TLS and a user. */
@Tag("slow")
@EmbeddedRedis(
        cluster = false,
        replicasPerMaster = 2,
        sentinels = 3,
        tls = true,
        sentinelConfig = "requirepass=watch",
        users = @RedisUser(name = "shop", password = "secret"))
@SuppressWarnings("deprecation") // Many applications still use this part of Jedis.
class SentinelClientsTest {

    private static final String KEY = "cart";

    @Test
    void clientsFindEachNewMaster(
            RedisCluster redis, JedisSentinelPool pool, StatefulRedisConnection<String, String> lettuce) {
        RedissonClient redisson = redisson(redis);
        Map<String, Consumer<String>> clients = Map.of(
                "jedis",
                        item -> {
                            try (Jedis jedis = pool.getResource()) {
                                jedis.sadd(KEY, item);
                            }
                        },
                "lettuce", item -> lettuce.sync().sadd(KEY, item),
                "redisson", item -> redisson.getSet(KEY, StringCodec.INSTANCE).add(item));
        try {
            addWithEach(clients, "healthy");
            redis.await().isRecovered();
            ClusterNode first = redis.masterOf(KEY);
            first.kill();
            ClusterNode second = redis.await().masterOf(KEY).isNot(first);
            addWithEach(clients, "killed");

            first.start();
            redis.await().isRecovered();
            try (Fault split = redis.faults().isolate(second)) {
                redis.await().masterOf(KEY).isNot(second);
                assertThat(split.timesFired()).isPositive();
            }
            redis.await().isRecovered();
            addWithEach(clients, "healed");
        } finally {
            redisson.shutdown(0, 5, TimeUnit.SECONDS);
        }

        assertThat(lettuce.sync().smembers(KEY)).hasSize(3 * clients.size());
        assertThat(lettuce.sync().aclWhoami()).isEqualTo("shop");
        redis.check();
    }

    /** Repeats a request until the client has found the master, as an application must. */
    private static void addWithEach(Map<String, Consumer<String>> clients, String stage) {
        clients.forEach((name, client) -> Awaitility.await(name + " " + stage)
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .untilAsserted(() -> client.accept(name + " " + stage)));
    }

    private static RedissonClient redisson(RedisCluster redis) {
        TrustedCertificate trusted = redis.trustedCertificate().orElseThrow();
        try {
            Config config = new Config();
            config.useSentinelServers()
                    .setMasterName(redis.sentinelMasterName())
                    .addSentinelAddress(redis.sentinels().stream()
                            .map(node -> "rediss://" + node.address())
                            .toArray(String[]::new))
                    .setSentinelUsername("default")
                    .setSentinelPassword("watch")
                    .setUsername("shop")
                    .setPassword("secret")
                    .setSslTruststore(Path.of(trusted.path()).toUri().toURL())
                    .setSslTruststorePassword(trusted.password())
                    .setMasterConnectionMinimumIdleSize(1)
                    .setSlaveConnectionMinimumIdleSize(1);
            return Redisson.create(config);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

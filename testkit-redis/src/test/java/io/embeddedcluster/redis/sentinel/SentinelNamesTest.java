package io.embeddedcluster.redis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisClusterBuilder;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.support.Promises;
import io.lettuce.core.api.StatefulRedisConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.util.SafeEncoder;

/** Sentinels with host names and renamed commands. The deep stage also runs this class with the engine {@code redis}. */
@Tag("slow")
class SentinelNamesTest {

    private static RedisClusterBuilder watched() {
        return RedisCluster.builder().singleServer().replicasPerMaster(1).sentinels(1);
    }

    private static Jedis connect(ClusterNode node) {
        return new Jedis(
                HostAndPort.from(node.address()),
                DefaultJedisClientConfig.builder().timeoutMillis(30_000).build());
    }

    private static String port(ClusterNode node) {
        return Integer.toString(HostAndPort.from(node.address()).getPort());
    }

    private static String eventAfterTheDeathOfTheMaster(RedisCluster redis, String channel) {
        try (Jedis subscriber = connect(redis.sentinels().get(0))) {
            subscriber.sendCommand(Protocol.Command.SUBSCRIBE, channel);
            redis.node(1).kill();
            return SafeEncoder.encodeObject(subscriber.getConnection().getOne()).toString();
        }
    }

    @ParameterizedTest
    @CsvSource({"yes, localhost", "no, 127.0.0.1"})
    void sentinelsAnnounceHostNamesOnRequest(String announces, String host) {
        try (RedisCluster redis = watched()
                .config("replica-announce-ip", "localhost")
                .sentinelConfig("resolve-hostnames", "yes")
                .sentinelConfig("announce-hostnames", announces)
                .start()) {
            String first = port(redis.node(1));
            String second = port(redis.node(2));

            assertThat(eventAfterTheDeathOfTheMaster(redis, "+switch-master"))
                    .contains(String.join(" ", host, first, host, second));
            redis.node(1).start();
            redis.await().isRecovered();

            assertThat(redis.replicasOf(redis.masterOf("any"))).containsExactly(redis.node(1));
            try (Jedis sentinel = connect(redis.sentinels().get(0));
                    Jedis master = connect(redis.node(2))) {
                assertThat(master.info("replication")).contains("slave0:ip=localhost,port=" + first);
                assertThat(sentinel.sentinelGetMasterAddrByName("mymaster")).containsExactly(host, second);
                assertThat(sentinel.sentinelReplicas("mymaster"))
                        .singleElement()
                        .satisfies(replica -> assertThat(replica)
                                .containsEntry("name", host + ":" + first)
                                .containsEntry("ip", host)
                                .containsEntry("master-host", host));
            }
            redis.check();
        }
    }

    @Test
    @EmbeddedRedis(
            cluster = false,
            replicasPerMaster = 1,
            sentinels = 3,
            tls = true,
            config = "replica-announce-ip=localhost",
            sentinelConfig = {"resolve-hostnames=yes", "announce-hostnames=yes"})
    void clientsWithTlsAcceptTheHostName(RedisSentinelClient jedis, StatefulRedisConnection<String, String> lettuce) {
        jedis.set("cart", "coat");

        assertThat(jedis.getCurrentMaster().getHost()).isEqualTo("localhost");
        assertThat(lettuce.sync().get("cart")).isEqualTo("coat");
    }

    @Test
    void hostNamesThatCannotWorkAreRefused() {
        assertThatThrownBy(watched().config("replica-announce-ip", "localhost")::start)
                .hasMessageContaining("resolve-hostnames=yes");
        assertThatThrownBy(watched().sentinelConfig("announce-hostnames", "yes")::start)
                .hasMessageContaining("replica-announce-ip=localhost");
        assertThatThrownBy(watched().sentinelConfig("resolve-hostnames", "true")::start)
                .hasMessageContaining("yes or no");
        assertThatThrownBy(() -> watched().config("replica-announce-ip", "cache.invalid"))
                .hasMessageContaining("127.0.0.1 or localhost");
    }

    @Test
    void aFailoverFailsWithoutTheCommandConfig() {
        try (RedisCluster redis =
                watched().config("rename-command", "CONFIG ''").start()) {
            assertThat(eventAfterTheDeathOfTheMaster(redis, "-failover-abort-slave-timeout"))
                    .contains("master mymaster");
        }
    }

    @Test
    void sentinelsUseTheNewNamesOfCommands() {
        try (RedisCluster redis = watched()
                .config("rename-command", "CONFIG tune SLAVEOF obey DEBUG '' SHUTDOWN ''")
                .sentinelConfig("rename-command", "CONFIG tune SLAVEOF obey")
                .start()) {
            redis.faults().failOver(redis.node(1)).close();
            redis.await().isRecovered();

            assertThat(redis.masterOf("any")).isEqualTo(redis.node(2));
            Promises.checkEvenIfIdle(redis);
        }
    }
}

package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.junit.EmbeddedRedis;
import io.embeddedcluster.redis.junit.RedisUser;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

@EmbeddedRedis(
        masters = 2,
        replicasPerMaster = 0,
        tls = true,
        users =
                @RedisUser(
                        name = "shop",
                        password = "secret",
                        acls = {"~cart:*", "+@all -@admin"}))
@SuppressWarnings("deprecation") // Many applications still use this part of Jedis.
class SecuredServersTest {

    private static void pingWithTls(RedisCluster redis) {
        try (Jedis client = new Jedis(
                HostAndPort.from(redis.node(1).address()),
                DefaultJedisClientConfig.builder()
                        .timeoutMillis(30_000)
                        .ssl(true)
                        .sslSocketFactory(redis.trustedCertificate()
                                .orElseThrow()
                                .sslContext()
                                .getSocketFactory())
                        .build())) {
            client.ping();
        }
    }

    @Test
    void injectedClientsHaveTheRightsOfTheFirstUser(
            RedisCluster redis, StatefulRedisClusterConnection<String, String> lettuce, RedisClusterClient jedis) {
        jedis.set("cart:1", "coat");
        redis.faults()
                .moveSlot(
                        redis.slotOf("cart:1"),
                        redis.node(3 - redis.masterOf("cart:1").id()))
                .close();

        assertThat(lettuce.sync().get("cart:1")).isEqualTo("coat");
        assertThatThrownBy(() -> jedis.get("salary")).hasMessage("NOPERM No permissions to access a key");
        assertThat(redis.journal().entries().toString()).contains("access-denied", "user=shop key=salary");
    }

    @Test
    void clientNeedsTlsAValidCertificateAndALogin(RedisCluster redis) {
        assertThatThrownBy(() -> RawConnections.jedis(redis.node(1)).ping())
                .isInstanceOf(JedisConnectionException.class);
        redis.await()
                .until(
                        "the journal has the reason",
                        () -> redis.journal()
                                .entries()
                                .toString()
                                .contains("the client sent plaintext, but this port needs TLS"));
        assertThatThrownBy(() -> pingWithTls(redis)).hasMessageStartingWith("NOAUTH");

        Fault expired = redis.faults().certificate(redis.node(1)).expired();

        assertThatThrownBy(() -> pingWithTls(redis)).hasStackTraceContaining("CertificateExpiredException");
        assertThat(expired.timesFired()).isPositive();
    }

    @Test
    void wrongUserIsRefusedBeforeTheStart() {
        assertThatThrownBy(() -> RedisCluster.builder().user("shop", "secret", "+@raed"))
                .hasMessage(
                        "user shop: ERR Error in ACL SETUSER modifier '+@raed': Unknown command or category name in ACL");
        assertThatThrownBy(() -> RedisCluster.builder().user("shop", "a").user("shop", "b"))
                .hasMessageContaining("no other user");
    }
}

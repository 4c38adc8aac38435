package io.embeddedcluster.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.dropin.internal.image.BrokerPorts;
import io.embeddedcluster.dropin.internal.image.ImageName;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.World;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Our Redis stands for a broker in Docker. */
@Timeout(60)
@SuppressWarnings("deprecation") // Projects still use the older API of Jedis.
class BrokerPortsTest {
    @ParameterizedTest
    @CsvSource({"6379, false, INCR of key count", "6379, true, ''", "61616, false, REQUEST of NODE data"})
    void linkReadsAKnownProtocolAndPassesOtherBytes(int port, boolean hasTls, String moment) {
        try (RedisCluster redis =
                        RedisCluster.builder().singleServer().tls(hasTls).start();
                RunningCluster link = BrokerPorts.link(ImageName.parse("shop/cache"), Map.of(), port, redis.addresses())
                        .orElseThrow()
                        .open(redis.addresses(), 0);
                World world = World.of(link);
                Jedis client = new Jedis(
                        HostAndPort.from(link.nodes().get(0).address()),
                        DefaultJedisClientConfig.builder()
                                .ssl(hasTls)
                                .sslSocketFactory(redis.trustedCertificate()
                                        .map(trusted -> trusted.sslContext().getSocketFactory())
                                        .orElse(null))
                                .build())) {
            assertThat(client.incr("count")).isOne();
            if (hasTls) {
                return;
            }
            Fault loss = world.faults()
                    .at(moment.replace("NODE", link.nodes().get(0).name()))
                    .inject("lose-answer");
            assertThatThrownBy(() -> client.incr("count")).isInstanceOf(JedisConnectionException.class);
            assertThat(loss.timesFired()).isOne();
            assertThatThrownBy(world::check).hasMessageContaining("has compared nothing");
        }
    }
}

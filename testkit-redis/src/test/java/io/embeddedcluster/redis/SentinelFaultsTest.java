package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

class SentinelFaultsTest {

    private static RedisClusterBuilder watched() {
        return RedisCluster.builder().singleServer().replicasPerMaster(1).sentinels(3);
    }

    @Test
    void writeToACutOffMasterIsLostBeforeThisMasterKnowsIt() {
        try (RedisCluster redis = watched()
                        .sentinelConfig("down-after-milliseconds", "400")
                        .start();
                Jedis client = RawConnections.jedis(redis.node(1))) {
            client.set("kept", "1");
            redis.await().isFullyReplicated();
            try (Fault split = redis.faults().isolate(redis.node(1))) {
                client.set("cart", "coat");
                redis.await().masterOf("cart").isNot(redis.node(1));

                assertThat(redis.lostWrites()).map(LostWrite::key).containsExactly("cart");
                assertThat(split.timesFired()).isPositive();
            }
            redis.await().isRecovered();

            assertThat(redis.lostWrites()).singleElement().satisfies(lost -> {
                assertThat(lost.cause()).isIn(LossCause.CUT_OFF, LossCause.REPLACED);
                assertThat(lost.story()).contains("redis-1 acknowledged SET cart", "redis-2 was promoted");
            });
            redis.check();
        }
    }

    @Test
    void faultsOfRequestsHitTheClientsOfASentinelAndSpareItsPings() {
        try (RedisCluster redis = watched().start();
                Jedis client = RawConnections.jedis(redis.sentinels().get(0))) {
            ClusterNode sentinel = redis.sentinels().get(0);
            Fault pings = redis.faults().on(redis.node(1)).command("PING").answer("ERR no");
            redis.faults().on(sentinel).command("SENTINEL").once().answer("ERR no");

            assertThatThrownBy(client::sentinelMasters).hasMessage("ERR no");
            redis.sentinels().get(1).kill();
            redis.restart(redis.sentinels());
            assertThat(pings.timesFired()).isZero();
            assertThatThrownBy(() -> redis.faults().on(sentinel).command("SET"))
                    .hasMessageContaining("a command of a sentinel");
            assertThatThrownBy(() -> redis.faults().lagReplica(redis.sentinels().get(1), Duration.ofSeconds(1)))
                    .hasMessageContaining("a running replica");
        }
    }

    @Test
    void sentinelsThatCouldNeverFailOverAreRefused() {
        assertThatThrownBy(watched().replicasPerMaster(0)::start)
                .hasMessageStartingWith("sentinels: 3 without replicas");
        assertThatThrownBy(RedisCluster.builder().sentinels(3)::start)
                .hasMessageStartingWith("sentinels: 3 for a Redis Cluster");
        assertThatThrownBy(watched().sentinelConfig("quorum", "4")::start)
                .hasMessageStartingWith("quorum: 4 (expected: at most 3");
        assertThatThrownBy(watched().sentinelConfig("quorum", "all")::start)
                .hasMessageContaining("a positive whole number");
        assertThatThrownBy(watched().sentinelConfig("qourum", "2")::start).hasMessageContaining("one of");
        assertThatThrownBy(watched().sentinels(0).sentinelConfig("quorum", "2")::start)
                .hasMessageContaining("without sentinels");
    }
}

package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisClusterException;

/** Jedis with its defaults, in a cluster with faults. */
@Tag("portable")
class JedisClusterTest {

    @Test
    void clientGoesOnThroughKillRestartAndSplit() {
        try (RedisCluster redis = Outages.cluster();
                RedisClusterClient client = clientOf(redis)) {
            List<String> stages = new ArrayList<>();
            Outages.cause(redis, stage -> {
                stages.add(stage);
                // Jedis repeats a write whose answer takes two seconds, so the test would depend on time with a write
                // such as RPUSH.
                client.zadd(Outages.KEY, stages.size(), stage);
                assertThat(client.zrange(Outages.KEY, 0, -1)).isEqualTo(stages);
            });
        }
    }

    @Test
    void clientStaysWithAMasterInTheMinorityUntilTheSplitEnds() {
        try (RedisCluster redis = Outages.cluster();
                RedisClusterClient client = clientOf(redis)) {
            client.set(Outages.KEY, "coat");
            redis.await().isFullyReplicated();
            ClusterNode master = redis.masterOf(Outages.KEY);

            Fault split = redis.faults().isolate(master);
            redis.await().masterOf(Outages.KEY).isNot(master);
            redis.await()
                    .until(
                            master + " suspects all other servers",
                            () -> Outages.nodesKnownTo(master)
                                            .lines()
                                            .filter(line -> line.contains("fail"))
                                            .count()
                                    == 5);
            assertThatThrownBy(() -> client.get(Outages.KEY))
                    .isInstanceOf(JedisClusterException.class)
                    .hasMessage("CLUSTERDOWN The cluster is down");

            split.close();
            redis.await().isFullyReplicated();
            redis.await().isServed();
            assertThat(client.get(Outages.KEY)).isEqualTo("coat");
            assertThat(split.timesFired()).isPositive();
        }
    }

    private static RedisClusterClient clientOf(RedisCluster redis) {
        return RedisClusterClient.create(HostAndPort.from(redis.node(1).address()));
    }
}

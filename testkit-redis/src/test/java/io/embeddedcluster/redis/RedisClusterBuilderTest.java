package io.embeddedcluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RedisClusterBuilderTest {

    private final RedisClusterBuilder builder = RedisCluster.builder();

    @Test
    void wrongValuesAreRefusedBeforeAServerStarts() {
        assertThatThrownBy(() -> builder.masters(0)).hasMessage("masters: 0 (expected: 1 to 16)");
        assertThatThrownBy(() -> builder.replicasPerMaster(6)).hasMessage("replicasPerMaster: 6 (expected: 0 to 5)");
        assertThatThrownBy(() -> builder.config("cluster-node-timeot", "1"))
                .hasMessageStartingWith(
                        "config: cluster-node-timeot (expected: a config that the testkit serves, such as"
                                + " cluster-node-timeout");
        assertThatThrownBy(() -> builder.config("cluster-node-timeout", "soon"))
                .hasMessageContaining("cluster-node-timeout soon: argument couldn't be parsed into an integer");
        assertThatThrownBy(() -> builder.config("replicaof", "127.0.0.1 1"))
                .hasMessage("config: replicaof (expected: the numbers of masters and replicas instead)");
        assertThatThrownBy(() -> builder.singleServer().masters(2)).hasMessage("masters: 2 (expected: 1 to 1)");
    }

    @Test
    void replicaWithoutAClusterCopiesItsMaster() {
        try (RedisCluster redis = builder.singleServer().replicasPerMaster(1).start()) {
            assertThat(redis.masterOf("any")).isEqualTo(redis.node(1));
            assertThat(redis.replicasOf(redis.node(1))).containsExactly(redis.node(2));
            redis.await().isFullyReplicated();
            redis.node(1).kill();
            assertThatThrownBy(() -> redis.await().atMost(Duration.ofMillis(20)).isServed())
                    .hasMessageStartingWith("waited 0.02 s until all keys are served, in vain\ncluster: seed=");
        }
    }

    @Test
    void closedClusterAnswersNoQuestion() {
        RedisCluster redis = builder.singleServer().start();
        redis.close();
        assertThatThrownBy(() -> redis.masterOf("any")).hasMessage("the cluster is closed");
        assertThatThrownBy(() -> redis.await().isServed())
                .hasMessage("waited until all keys are served, but the cluster was closed");
    }
}

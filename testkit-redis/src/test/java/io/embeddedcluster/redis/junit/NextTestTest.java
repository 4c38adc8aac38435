package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.lettuce.core.api.StatefulRedisConnection;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import redis.clients.jedis.RedisClient;

/** Each test of a class finds the servers running, and gets no losses of an earlier test. */
@EmbeddedRedis(
        cluster = false,
        replicasPerMaster = 2,
        config = {"appendonly=no", "requirepass=open sesame@/"})
class NextTestTest {

    @BeforeAll
    static void stopOneReplicaForAllTests(RedisCluster redis) {
        redis.node(3).kill();
    }

    @RepeatedTest(2)
    void aTestLosesAWriteAndStopsServers(
            RedisCluster redis, RedisClient jedis, StatefulRedisConnection<String, String> lettuce) {
        assertThat(redis.nodes())
                .extracting(node -> node.isRunning() && !node.isPaused())
                .containsExactly(true, true, false);
        assertThat(redis.lostWrites()).isEmpty();

        jedis.set("cart", "coat");
        assertThat(lettuce.sync().get("cart")).isEqualTo("coat");
        redis.node(1).kill();
        redis.node(1).start();

        assertThat(redis.lostWrites()).hasSize(1);
        redis.node(2).pause();
        redis.node(1).kill();
    }

    @Nested
    @EmbeddedRedis(cluster = false)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    class Story {

        @Test
        void firstTheServerDies(RedisCluster redis) {
            redis.node(1).kill();
            assertThat(redis.node(1).isRunning()).isFalse();
        }

        @Test
        void thenItIsStillDead(RedisCluster redis) {
            assertThat(redis.node(1).isRunning()).isFalse();
        }
    }

    @Nested
    @EmbeddedRedis(cluster = false, config = "appendonly=no", history = true)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    class StoryOfALoss {

        @Test
        void firstAWriteIsLost(RedisCluster redis, RedisClient jedis) {
            jedis.set("cart", "coat");
            redis.node(1).kill();
            redis.node(1).start();

            assertThat(redis.history().findings()).isNotEmpty();
        }

        @Test
        void thenItIsStillLostButNoFindingOfThisTest(RedisCluster redis) {
            assertThat(redis.lostWrites()).hasSize(1);
            redis.history().requireNoFindings();
        }
    }
}

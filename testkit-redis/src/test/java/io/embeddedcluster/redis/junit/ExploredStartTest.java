package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A start may fail with an error. It must not report success with half of its state. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class ExploredStartTest {

    private static String explore(Class<?> testCase) {
        return summary(run(testCase, ONLY_WARN, "embeddedcluster.explore.except=SMEMBERS,SET,IDLE,long"));
    }

    @Test
    void startThatSwallowsItsErrorIsFound() {
        assertThat(explore(SilentTestCase.class))
                .contains(
                        " 1 with a bug, ",
                        "at(\"START by gate\").onCall(1).inject(\"outage\")",
                        "gate-1 has not come to any server");
    }

    @Test
    void startThatFailsIsRepeated() {
        assertThat(explore(LoudTestCase.class)).contains("START by gate\n  passed: outage [1]");
    }

    @Test
    void startBeforeTheTestMethodGetsFaultsToo() {
        assertThat(explore(EarlyTestCase.class))
                .contains(" 1 with a bug, ", "give the first @BeforeEach method a parameter World world");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    abstract static class Gate {

        final Set<String> blocked = ConcurrentHashMap.newKeySet();

        @BeforeEach
        final void blockCard(RedisCluster redis) {
            retrying(redis, client -> client.sadd("blocked", "card-4"));
        }

        final void start(World world, boolean isLoud) {
            world.application("gate", 1, instance -> {
                try (Jedis client =
                        new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")))) {
                    blocked.addAll(client.smembers("blocked"));
                } catch (JedisException failed) {
                    if (isLoud) {
                        throw failed;
                    }
                }
                return () -> {};
            });
        }
    }

    static class SilentTestCase extends Gate {
        @ExploreTest
        void test(World world) {
            start(world, false);
            Awaitility.await().until(() -> blocked.contains("card-4"));
        }
    }

    static class LoudTestCase extends Gate {
        @ExploreTest
        void test(World world) {
            start(world, true);
            Awaitility.await().until(() -> blocked.contains("card-4"));
        }
    }

    static class EarlyTestCase extends Gate {
        @BeforeEach
        void startGate(World world) {
            start(world, false);
        }

        @ExploreTest
        void test() {
            Awaitility.await().until(() -> blocked.contains("card-4"));
        }
    }
}

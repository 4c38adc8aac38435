package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisNoScriptException;
import redis.clients.jedis.params.SetParams;

/** A correct application is not blamed, and the summary gives the true reason for each case without a result. */
@Timeout(600)
@Tag("explores")
@Tag("slow")
class NoFalseAlarmTest {
    private static final String NO_PAIRS = "embeddedcluster.explore.except=then";

    private static String summaryOfGreen(Class<?> testCase) {
        EngineExecutionResults results = run(testCase, NO_PAIRS);
        assertThat(failures(results)).isEmpty();
        return summary(results);
    }

    @Test
    void slowSweeperPassesAlthoughTheTestWaitsLess() {
        assertThat(summaryOfGreen(ImpatientTestCase.class)).contains("passed: lose-answer [1, 2, 3]");
    }

    static class ImpatientTestCase extends Shop {
        @ExploreTest(except = {"restart", "LREM", "key open", "late", "close", "loading", "outage"})
        void test(RedisCluster redis) {
            moveAndShip(Duration.ofSeconds(55));
            redis.await()
                    .atMost(Duration.ofSeconds(10))
                    .until("all orders are shipped", () -> shipped.containsAll(ORDERS));
        }
    }

    @Test
    void secondRequestForAnUnknownScriptIsNoNote() {
        assertThat(summaryOfGreen(ScriptTestCase.class))
                .doesNotContain("Note: ")
                .containsPattern("EVALSHA of key cart\n  passed: .*lose-answer");
    }

    static class ScriptTestCase extends Shop {
        @ExploreTest(except = {"restart", "late", "outage", "EVAL of"})
        void test(RedisCluster redis) {
            retrying(redis, client -> {
                try {
                    client.evalsha("0".repeat(40), 1, "cart");
                } catch (JedisNoScriptException unknown) {
                    client.eval("return redis.call('sadd', KEYS[1], 'coat')", 1, "cart");
                }
            });
        }
    }

    @Test
    void honestErrorAfterTheTimeoutOfAClientIsNoDeadline() {
        assertThat(summary(run(SlowErrorTestCase.class, NO_PAIRS)))
                .contains(" 0 with a bug, ", "passed with a reported failure: lose-answer");
    }

    /** Redisson waits three seconds for an answer. */
    record Counter(RedissonClient client) {
        void add() {
            client.getAtomicLong("count").incrementAndGet();
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class SlowErrorTestCase {
        @ExploreTest(except = {"restart", "late", "outage", "close", "loading", "request"})
        void test(RedisCluster redis) {
            Config config = new Config();
            config.useSingleServer()
                    .setAddress("redis://" + redis.addresses())
                    .setRetryAttempts(0)
                    .setConnectionMinimumIdleSize(1);
            RedissonClient client = Redisson.create(config);
            try {
                new Counter(client).add();
            } finally {
                client.shutdown(0, 1, TimeUnit.SECONDS);
            }
        }
    }

    @Test
    void serviceMayReturnFalseAndUnlock() {
        assertThat(summaryOfGreen(UnlockingTestCase.class)).contains("failed, and no rule shows a bug: ");
    }

    static class UnlockingTestCase extends Shop {
        @ExploreTest(except = "restart")
        void test(RedisCluster redis) {
            assertThat(store(redis)).isTrue();
            retrying(redis, client -> assertThat(client.smembers("cart")).contains("coat"));
        }

        private boolean store(RedisCluster redis) {
            try (Jedis client = connect()) {
                return client.set("lock", "me", SetParams.setParams().nx()) != null && client.sadd("cart", "coat") >= 0;
            } catch (JedisException failed) {
                return false;
            } finally {
                retrying(redis, client -> {
                    if ("me".equals(client.get("lock"))) {
                        client.del("lock");
                    }
                });
            }
        }
    }

    @Test
    void timeoutThatIsShorterThanAFaultIsNoDeadline() {
        assertThat(summaryOfGreen(TimeoutTestCase.class)).containsPattern("passed: .* outage \\[1]");
    }

    static class TimeoutTestCase extends Shop {
        @ExploreTest(except = {"answer", "close", "restart"})
        @Timeout(4)
        void test(RedisCluster redis) throws InterruptedException {
            CountDownLatch stored = new CountDownLatch(1);
            every(Duration.ofMillis(100), client -> {
                if (stored.getCount() > 0) {
                    client.sadd("cart", "coat");
                    client.incr("count");
                    stored.countDown();
                }
            });
            stored.await();
        }
    }

    @Test
    void threadOfAPoolMayDie() {
        assertThat(summaryOfGreen(PoolTestCase.class)).contains("passed: lose-answer [1]");
    }

    static class PoolTestCase extends Shop {
        @ExploreTest(except = {"instance", "late", "outage"})
        void test(World world) {
            world.application("shop", 1, instance -> {
                AtomicInteger numbers = new AtomicInteger();
                ExecutorService pool = Executors.newSingleThreadExecutor(
                        task -> new Thread(task, "worker-" + numbers.incrementAndGet() + "-orders"));
                store(pool, HostAndPort.from(instance.properties().getProperty("redis.nodes")));
                return pool::shutdownNow;
            });
            world.await().until("the order is stored", () -> !shipped.isEmpty());
        }

        private void store(ExecutorService pool, HostAndPort server) {
            pool.execute(() -> {
                try (Jedis client = new Jedis(server)) {
                    client.sadd("cart", "coat");
                    shipped.add("coat");
                } catch (JedisException failed) {
                    store(pool, server);
                    throw failed;
                }
            });
        }
    }

    @Test
    void refusedOrderInADeadLetterListIsANote() {
        assertThat(summaryOfGreen(DeadLetterTestCase.class))
                .contains(
                        "failed, and no rule shows a bug: answer-loading",
                        "RPUSH of key dead has 1 message, and 0 without faults (moved).");
    }

    static class DeadLetterTestCase extends Shop {
        @ExploreTest(except = {"LPOP", "lose", "close", "very", "outage", "restart", "then"})
        void test(RedisCluster redis) {
            every(
                    Duration.ofMillis(100),
                    client -> Optional.ofNullable(client.lpop("orders")).ifPresent(order -> {
                        try {
                            client.rpush("parcels", order);
                            shipped.add(order);
                        } catch (JedisException refused) {
                            client.rpush("dead", order);
                        }
                    }));
            redis.await().until("all orders are shipped", () -> shipped.containsAll(ORDERS));
        }
    }

    @RepeatedTest(20)
    @Tag("comparison")
    void faultIsNotBlamedForATestThatFailsInAFifthOfItsRuns() {
        assertThat(failures(run(FlakyTestCase.class, NO_PAIRS)))
                .noneMatch(failure -> String.valueOf(failure.getMessage()).contains("\n  Fault  "));
    }

    static class FlakyTestCase extends Shop {
        @ExploreTest(except = {"late", "outage"})
        void test(RedisCluster redis) {
            boolean isStuck = ThreadLocalRandom.current().nextInt(5) == 0;
            ORDERS.forEach(order -> retrying(redis, client -> client.sadd("cart", order)));
            redis.await().atMost(Duration.ofSeconds(4)).until("the work is done", () -> !isStuck);
        }
    }
}

package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.ONLY_WARN;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/** An outage outlasts the wait of each of these tests, which is ten seconds. */
@Timeout(300)
@Tag("explores")
@Tag("comparison")
class LongOutageTest {

    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final String ONLY_OUTAGES =
            "embeddedcluster.explore.except=answer,close,request,restart,stall,client,instance,START,IDLE";

    @ParameterizedTest
    @ValueSource(classes = {LatchTestCase.class, FutureTestCase.class, LoopTestCase.class, AwaitTestCase.class})
    void patientWriterPassesBehindAnyWait(Class<?> testCase) {
        assertThat(summary(run(testCase, ONLY_WARN, ONLY_OUTAGES)))
                .containsPattern("  passed: .*long-outage")
                .contains(" 0 with a bug, ");
    }

    @Test
    void writerThatGivesUpAfterAMinuteIsFound() {
        assertThat(summary(run(ImpatientTestCase.class, ONLY_WARN, ONLY_OUTAGES)))
                .contains(
                        "bug: long-outage [1]",
                        ", redis-1 was out of reach for 150 seconds",
                        "A plain test must wait for the time of the fault too");
    }

    @Test
    void consumerOfAnotherSystemMeetsAnOutageOfFiveMinutes() {
        assertThat(summary(run(ConsumerTestCase.class, ONLY_WARN, ONLY_OUTAGES + ",LPOP")))
                .contains("bug: very-long-outage", ", store was out of reach for 330 seconds");
    }

    @Test
    void timeInARepeatedReadIsNoWait() {
        assertThat(summary(run(LateReadTestCase.class, ONLY_WARN, ONLY_OUTAGES)))
                .contains(" 0 with a bug, ", "GET of key lock");
    }

    @Test
    void summaryNamesTheKindsThatRealTimeLacks() {
        assertThat(summary(run(LatchTestCase.class, Explorations.WITHOUT_WORKERS, ONLY_OUTAGES)))
                .contains("long faults and faults at a start, because the cases run in real time")
                .doesNotContain("long-outage");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    abstract static class Writing {

        final CompletableFuture<Boolean> written = new CompletableFuture<>();
        final CountDownLatch done = new CountDownLatch(1);

        final void startWriter(World world, int tries) {
            world.application("writer", 1, instance -> {
                ExecutorService thread = Executors.newSingleThreadExecutor();
                Future<?> unusedResult =
                        thread.submit(() -> write(instance.properties().getProperty("redis.nodes"), tries));
                return thread::shutdownNow;
            });
        }

        final boolean write(String address, int tries) throws InterruptedException {
            for (int count = 0; count < tries; count++) {
                Thread.sleep(1_000);
                try (Jedis client = new Jedis(HostAndPort.from(address))) {
                    client.set("order", "coat");
                    done.countDown();
                    return written.complete(true);
                } catch (JedisException failed) {
                    // The next try follows.
                }
            }
            return false;
        }
    }

    static class LatchTestCase extends Writing {
        @ExploreTest
        void test(World world) throws InterruptedException {
            startWriter(world, Integer.MAX_VALUE);
            assertThat(done.await(WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }

    static class FutureTestCase extends Writing {
        @ExploreTest
        void test(World world) {
            startWriter(world, Integer.MAX_VALUE);
            assertThat(written).succeedsWithin(WAIT);
        }
    }

    static class LoopTestCase extends Writing {
        @ExploreTest
        void test(World world) throws InterruptedException {
            startWriter(world, Integer.MAX_VALUE);
            Instant begin = Instant.now();
            Instant last = begin;
            while (!written.isDone()) {
                Thread.sleep(100);
                Instant now = Instant.now();
                assertThat(now).isBetween(last, begin.plus(WAIT));
                last = now;
            }
        }
    }

    static class AwaitTestCase extends Writing {
        @ExploreTest
        void test(World world) {
            startWriter(world, Integer.MAX_VALUE);
            world.await().atMost(WAIT).until("the order is written", written::isDone);
        }
    }

    static class ImpatientTestCase extends Writing {
        @ExploreTest
        void test(World world) {
            startWriter(world, 60);
            assertThat(written).succeedsWithin(WAIT);
        }
    }

    static class ConsumerTestCase extends Writing {
        @ExploreTest
        void test(World world, RedisCluster redis) {
            try (Jedis input = new Jedis(HostAndPort.from(redis.addresses()))) {
                input.rpush("orders", "coat");
            }
            world.link("store", redis.addresses());
            world.application("writer", 1, instance -> {
                try (Jedis queue =
                        new Jedis(HostAndPort.from(instance.properties().getProperty("redis.nodes")))) {
                    assertThat(queue.lpop("orders")).isEqualTo("coat");
                }
                ExecutorService thread = Executors.newSingleThreadExecutor();
                Future<?> unusedResult =
                        thread.submit(() -> write(instance.properties().getProperty("link.store"), 200));
                return thread::shutdownNow;
            });
            assertThat(written).succeedsWithin(WAIT);
        }
    }

    /** The client repeats its read only after ten seconds, when the key has rightly expired. */
    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class LateReadTestCase {
        @ExploreTest
        void test(RedisCluster redis) throws InterruptedException {
            Explorations.retrying(
                    redis,
                    client -> client.set("lock", "mine", SetParams.setParams().ex(8)));
            assertThat(read(redis)).isEqualTo("mine");
        }

        private static String read(RedisCluster redis) throws InterruptedException {
            try (Jedis client = new Jedis(HostAndPort.from(redis.addresses()))) {
                return client.get("lock");
            } catch (JedisException failed) {
                Thread.sleep(10_000);
                return read(redis);
            }
        }
    }
}

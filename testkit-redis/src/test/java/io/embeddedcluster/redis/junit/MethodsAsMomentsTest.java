package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.cases;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.junit.JobWorker.Client;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.io.IOException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** One request is one moment, and two methods that make the same request are two moments. */
@Timeout(600)
@Isolated
@Tag("explores")
@Tag("comparison")
class MethodsAsMomentsTest {

    private static final String ONLY_STALLS = ExplorationSpec.CASES + "=^stall-thread at the middle EVAL.*";

    @Test
    void workerThatBooksWithoutItsLeaseIsFoundThroughASocket() {
        assertBooksTwice(run(JedisTestCase.class, ONLY_STALLS));
    }

    @Test
    void workerThatBooksWithoutItsLeaseIsFoundThroughASharedClient() {
        assertBooksTwice(run(LettuceTestCase.class, ONLY_STALLS));
    }

    private static void assertBooksTwice(EngineExecutionResults results) {
        assertThat(failures(results))
                .singleElement()
                .asString()
                .contains("DOUBLED", "(call 2 in JobWorker.book)", " in JobWorker.book\").onCall(");
    }

    @Test
    void workerThatChecksItsLeaseMeetsOneStallInEachMethod() throws IOException {
        EngineExecutionResults results = run(CheckingTestCase.class, ONLY_STALLS);

        assertThat(cases(results))
                .containsExactlyInAnyOrder(
                        "stall-thread at the middle EVAL of key booked in JobWorker.recover",
                        "stall-thread at the middle EVAL of key booked in JobWorker.take",
                        "stall-thread at the middle EVAL of key booked in JobWorker.book");
        assertThat(summary(results)).contains(" 3 passed, 0 with a bug");
    }

    @Test
    @EmbeddedRedis(cluster = false)
    void plainTestAimsAtOneMethod(World world, RedisCluster redis) {
        Fault lost = world.faults().at("EVAL of key booked in JobWorker.book").inject("lose-answer");
        try (Jedis jedis = new Jedis(HostAndPort.from(redis.addresses()));
                JobWorker _ = new JobWorker("first", redis.addresses(), Client.JEDIS, true)) {
            world.await()
                    .until(
                            "the worker has polled twice",
                            () -> jedis.info("commandstats").matches("(?s).*cmdstat_eval:calls=([4-9]|\\d\\d).*"));
            assertThat(lost.timesFired()).isZero();

            jedis.lpush("waiting", "coat");

            world.await().until("the fault has come", () -> lost.timesFired() == 1);
            assertThat(jedis.lrange("booked", 0, -1)).containsExactly("coat");
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    abstract static class Queue {
        static void booksEachJobOnce(RedisCluster redis, Client client, boolean checksLease) {
            try (Jedis jedis = new Jedis(HostAndPort.from(redis.addresses()));
                    JobWorker _ = new JobWorker("first", redis.addresses(), client, checksLease);
                    JobWorker _ = new JobWorker("second", redis.addresses(), client, checksLease)) {
                jedis.lpush("waiting", "coat", "hat", "shoes");

                Awaitility.await()
                        .untilAsserted(() -> assertThat(jedis.lrange("booked", 0, -1))
                                .containsExactlyInAnyOrder("coat", "hat", "shoes"));
            }
        }
    }

    static class JedisTestCase extends Queue {
        @ExploreTest(seconds = 300)
        void test(RedisCluster redis) {
            booksEachJobOnce(redis, Client.JEDIS, false);
        }
    }

    static class LettuceTestCase extends Queue {
        @ExploreTest(seconds = 300)
        void test(RedisCluster redis) {
            booksEachJobOnce(redis, Client.LETTUCE, false);
        }
    }

    static class CheckingTestCase extends Queue {
        @ExploreTest(seconds = 300)
        void test(RedisCluster redis) {
            booksEachJobOnce(redis, Client.JEDIS, true);
        }
    }
}

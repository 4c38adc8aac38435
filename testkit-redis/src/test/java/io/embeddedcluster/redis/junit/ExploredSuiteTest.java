package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.WITHOUT_WORKERS;
import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summaries;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.Jedis;

/** The explorations of a build share their finds and their time. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class ExploredSuiteTest {
    private static final String ON = "embeddedcluster.explore=true";
    private static final String ONLY_LOSSES = "embeddedcluster.explore.except=GET,late,outage,restart,loading,then";

    @Test
    void bugOfSeveralTestsIsOneFind() {
        EngineExecutionResults results =
                run(SameBugTestCase.class, ON, ONLY_LOSSES, "embeddedcluster.explore.fail=unexplored");

        assertThat(failures(results))
                .hasSize(2)
                .anySatisfy(failure ->
                        assertThat(failure).hasStackTraceContaining("*: wrong at INCR of key count because"));
        assertThat(summaries(results))
                .filteredOn(summary -> summary.contains("\nBug: "))
                .hasSize(2);
        assertThat(summaries(results))
                .filteredOn(summary -> summary.contains("fails like a bug of"))
                .hasSize(2);
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class SameBugTestCase {
        @BeforeEach
        void reset(RedisCluster redis) {
            retrying(redis, Jedis::flushAll);
        }

        @RepeatedTest(2)
        void countsOften(RedisCluster redis) {
            counts(redis);
        }

        @Test
        void countsOnce(RedisCluster redis) {
            counts(redis);
        }

        @Test
        void hasAnotherBug(RedisCluster redis) {
            retrying(redis, client -> assertThat(client.rpush("cart", "coat")).isOne());
        }
    }

    @Test
    void shortestTestGetsTheTimeAndTheNextBuildGoesOn() {
        EngineExecutionResults first = run(
                LimitedTestCase.class,
                ON,
                WITHOUT_WORKERS,
                "embeddedcluster.explore.minutes=0.001",
                "embeddedcluster.explore.fail=unexplored");
        EngineExecutionResults second = EngineTestKit.engine("junit-jupiter")
                .selectors(DiscoverySelectors.selectClass(LimitedTestCase.class))
                .configurationParameters(Map.of(
                        "embeddedcluster.explore",
                        "true",
                        "embeddedcluster.explore.workers",
                        "0",
                        "embeddedcluster.explore.minutes",
                        "0.001"))
                .execute();

        assertThat(failures(first)).isEmpty();
        assertThat(String.join("", summaries(first)))
                .containsSubsequence("#bIsShort: no bug", "#aIsLong: not explored, because the time of");
        assertThat(String.join("", summaries(second)))
                .containsSubsequence("#aIsLong: no bug", "#bIsShort: not explored, because the time of");
    }

    @Test
    void testThatReachesMorePlacesComesBeforeAShorterTest() {
        EngineExecutionResults results = run(
                WideTestCase.class,
                "junit.jupiter.extensions.autodetection.enabled=true",
                ON,
                WITHOUT_WORKERS,
                "embeddedcluster.explore.minutes=0.001",
                "embeddedcluster.explore.fail=unexplored");

        assertThat(String.join("", summaries(results)))
                .containsSubsequence("#aIsLong: no bug", "#bIsShort: not explored, because the time of");
    }

    static class WideTestCase extends LimitedTestCase {
        @Test
        @Override
        void aIsLong(RedisCluster redis) throws InterruptedException {
            writeAKey(redis);
            retrying(redis, client -> client.sadd("wishes", "hat"));
            Thread.sleep(2_000);
        }
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class LimitedTestCase {
        @Test
        void aIsLong(RedisCluster redis) throws InterruptedException {
            writeAKey(redis);
            Thread.sleep(2_000);
        }

        @Test
        void bIsShort(RedisCluster redis) {
            writeAKey(redis);
        }

        static void writeAKey(RedisCluster redis) {
            retrying(redis, client -> assertThat(client.sadd("cart", "coat")).isLessThan(2));
        }
    }
}

package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.Explorations.counts;
import static io.embeddedcluster.redis.junit.Explorations.failures;
import static io.embeddedcluster.redis.junit.Explorations.retrying;
import static io.embeddedcluster.redis.junit.Explorations.run;
import static io.embeddedcluster.redis.junit.Explorations.summary;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ExploreTest;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/** The results that let an exploration pass or fail. */
@Timeout(300)
@Tag("explores")
@Tag("slow")
class ExplorationResultTest {
    private static final String FAIL = "embeddedcluster.explore.fail=";

    @Test
    void firstLinesCountTheCasesAndAWriteThatTheTestHasMissedIsANote() {
        EngineExecutionResults results = run(CarelessTestCase.class);

        assertThat(failures(results)).isEmpty();
        assertThat(summary(results).replaceAll("\\A.*#| in \\d+ s", ""))
                .startsWith(
                        "test: no bug.\n2 cases: 2 passed, 0 with a bug, 0 not judged, 0 not tried.\nNot tried at all: kills and pauses of the application,"
                                + " because the test has no world.application.\nNot tried at all: the link db, because no client has used it.");
        assertThat(summary(results))
                .contains(
                        "\nNote: after lose-answer at INCR of key count, call 1, key count has \"2\", and \"1\" without faults (wrong).\n");
        assertThat(failures(run(CarelessTestCase.class, FAIL + "violation,note")))
                .singleElement()
                .asString()
                .contains("the settings let notes fail the build.\nNote: ");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class CarelessTestCase {
        @ExploreTest(except = {"close", "late", "outage", "restart", "loading", "then"})
        void test(World world, RedisCluster redis) {
            world.link("db", redis.addresses());
            retrying(redis, client -> client.incr("count"));
        }
    }

    @Test
    void retryOfAnIdempotentWriteIsNoNote() {
        assertThat(summary(run(IdempotentTestCase.class, Explorations.WITHOUT_WORKERS)))
                .contains(" 1 passed, ")
                .doesNotContain("Note: ");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class IdempotentTestCase {

        @ExploreTest(except = {"close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            retrying(redis, client -> client.sadd("cart", "coat"));
        }
    }

    @Test
    void explorationWithoutAJudgedCaseFails() {
        assertThat(failures(run(DirectTestCase.class)))
                .singleElement()
                .asString()
                .contains("no case could be judged: the fault hit the test or its input (1).");
        assertThat(failures(run(CarelessTestCase.class, "embeddedcluster.explore.except=INCR")))
                .singleElement()
                .asString()
                .contains("no case could be judged, because none is left");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class DirectTestCase {
        @ExploreTest(except = {"close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisClient client) {
            assertThat(client.incr("count")).isOne();
        }
    }

    @Test
    void explorationFailsIfLaterRunsSkipTheirWork() {
        SurvivingTestCase.ROW_COUNT.set(0);

        assertThat(failures(run(SurvivingTestCase.class, Explorations.WITHOUT_WORKERS)))
                .singleElement()
                .asString()
                .contains("no case could be judged", "If a table or a file survives a run");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class SurvivingTestCase {

        static final AtomicInteger ROW_COUNT = new AtomicInteger();

        @ExploreTest(except = {"close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            if (ROW_COUNT.incrementAndGet() <= 2) {
                retrying(redis, client -> client.incr("count"));
            }
        }
    }

    @Test
    void faultWithoutATargetAndFaultThatOutlastsTheTestHaveNotPassed() {
        assertThat(summary(run(BriefTestCase.class)))
                .contains(
                        "had nothing to act on: expire-keys [1]",
                        "the test did not wait for the whole result: outage [1]");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class BriefTestCase {
        @ExploreTest(except = {"answer", "close", "request", "restart", "long-", "-of-"})
        void test(World world, RedisClient client) {
            world.effects("greeted").add("anna");
            try {
                client.sadd("greeted", "anna");
            } catch (JedisException failed) {
                // The statistics are optional.
            }
        }
    }

    @Test
    void acceptedFindDoesNotFail() {
        EngineExecutionResults results = run(AcceptedTestCase.class);

        assertThat(failures(results)).isEmpty();
        assertThat(summary(results)).contains(" 0 with a bug, 1 accepted, ");
        assertThat(summary(results))
                .contains("of key cuont) matches no fault at any moment")
                .doesNotContain("Line 2 of");
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class AcceptedTestCase {
        @ExploreTest(except = {"GET", "close", "late", "outage", "request", "restart", "loading", "then"})
        void test(RedisCluster redis) {
            counts(redis);
        }
    }

    @Test
    void wrongSettingsAreRefused() {
        assertThat(failures(run(CarelessTestCase.class, "embeddedcluster.explore.also=readonly"))
                        .get(0))
                .hasMessageContaining(
                        "also: [readonly] (expected: some of [read-only, second-replica, lose-data, replace-context, unreadable-record]");
        assertThat(failures(run(CarelessTestCase.class, FAIL + "always")).get(0))
                .hasMessageContaining("fail: always (expected: ");
        assertThat(failures(run(CarelessTestCase.class, "embeddedcluster.explore.except=a,,b"))
                        .get(0))
                .hasMessageContaining("except: \"a,,b\" (expected: ");
    }
}

package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.redis.AppendFsync;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/** The class path of this module has no Kafka. */
@Timeout(120)
class RedisChaosTest {

    private static EngineExecutionResults run(Class<?> testCase) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testCase))
                .execute();
    }

    static Stream<String> entries(EngineExecutionResults results, String key) {
        return results.allEvents().reportingEntryPublished().stream()
                .map(event -> event.getRequiredPayload(ReportEntry.class)
                        .getKeyValuePairs()
                        .get(key))
                .filter(Objects::nonNull);
    }

    static Stream<Throwable> failures(EngineExecutionResults results) {
        return results.allEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow());
    }

    /** Sets keys during a storm, and checks that each confirmed key is there afterwards. */
    private static void keepsKeys(World world, Storm storm, RedisCluster redis, RedisClient client) {
        Effects<String> confirmed = world.effects("confirmed");
        Effects<String> stored = world.effects("stored");
        for (int number = 0; storm.lastsFor(2) || confirmed.count() == 0; number++) {
            try {
                client.set("key-" + number, "");
                confirmed.add("key-" + number);
            } catch (JedisException unknown) {
                // The key may or may not be there.
            }
        }
        try (RedisClient reader = RedisClient.create("redis://" + redis.addresses())) {
            reader.keys("*").forEach(stored::add);
        }
        stored.check().happenedOnceFor(confirmed);
    }

    @Test
    void correctApplicationPassesAndTheResultCountsTheRunsWithAFault() {
        assertThatThrownBy(() -> Class.forName("io.embeddedcluster.Cluster"))
                .isInstanceOf(ClassNotFoundException.class);

        EngineExecutionResults results = run(SyncedTestCase.class);

        assertThat(failures(results)).isEmpty();
        assertThat(entries(results, "result")).containsExactly("3 of 3 runs had a fault");
    }

    @EmbeddedRedis(cluster = false, appendFsync = AppendFsync.ALWAYS, lifetime = Lifetime.METHOD)
    static class SyncedTestCase {
        @ChaosTest(runs = 3, everyMillis = 30)
        void test(World world, Storm storm, RedisCluster redis, RedisClient client) {
            keepsKeys(world, storm, redis, client);
        }
    }

    @Test
    @Tag("slow")
    void lostWriteFailsAndShrinksToOneFault() {
        EngineExecutionResults results = run(UnsyncedTestCase.class);

        assertThat(failures(results)).first().asString().contains("missing-effect: \"key-");
        assertThat(entries(results, "shrinking"))
                .singleElement()
                .asString()
                .contains("has 1 of ", "POWER_LOSS of redis-1");
    }

    @EmbeddedRedis(cluster = false, appendFsync = AppendFsync.NO, lifetime = Lifetime.METHOD)
    static class UnsyncedTestCase {
        @ChaosTest(runs = 2, everyMillis = 100, faults = FaultKind.POWER_LOSS)
        void test(World world, Storm storm, RedisCluster redis, RedisClient client) {
            keepsKeys(world, storm, redis, client);
        }
    }

    @Test
    void testWhoseRunsAllEndBeforeTheirFirstFaultFails() {
        EngineExecutionResults results = run(ShortTestCase.class);

        assertThat(failures(results))
                .singleElement()
                .asString()
                .contains("0 of 2 runs had a fault, so the test has shown nothing", "storm.lastsFor(3)");
        assertThat(entries(results, "shrinking")).isEmpty();
    }

    @EmbeddedRedis(cluster = false, config = "appendonly=yes")
    static class ShortTestCase {
        @ChaosTest(runs = 2, everyMillis = 600_000)
        void test(RedisClient client) {
            assertThat(client.ping()).isEqualTo("PONG");
        }
    }

    /** Users keep seeds in their tests, so a new kind of fault must not join the default schedule. */
    @Test
    void seedKeepsItsFaults() {
        try (RedisCluster redis = RedisCluster.builder()
                        .config("appendonly", "yes")
                        .singleServer()
                        .start();
                Fault schedule = redis.faults()
                        .schedule(7)
                        .only(1, 2, 3, 4, 5, 6)
                        .every(Duration.ofMillis(1))
                        .start()) {
            redis.await().until("six faults have come", () -> schedule.timesFired() >= 6);

            assertThat(redis.journal().entries())
                    .filteredOn(entry -> entry.kind().equals("scheduled-fault"))
                    .extracting(entry -> entry.detail().split(" ", 3)[1])
                    .containsExactly("REFUSE", "SHUTDOWN", "LOSE_ANSWERS", "RESET", "CRASH_AT_WRITE", "CRASH_AT_WRITE");
        }
    }

    @Test
    void eventOfRedisEndsAFault() {
        try (RedisCluster redis =
                RedisCluster.builder().config("appendonly", "yes").start()) {
            ClusterNode master = redis.masterOf("cart");
            redis.await().isFullyReplicated();

            Fault split = redis.faults().isolate(master).until(Event.ofKind("became-master"));

            redis.await().until("the split has ended", () -> !split.isActive());
            assertThat(redis.await().masterOf("cart").isNot(master)).isNotEqualTo(master);
        }
    }
}

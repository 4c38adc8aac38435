package io.embeddedcluster.redis.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.redis.RedisNodeFaults;
import io.embeddedcluster.world.World;
import io.lettuce.core.api.StatefulRedisConnection;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A fault that has tested nothing fails its test. */
@Isolated("reads the standard error stream")
class UnfiredFaultsTest {

    private final PrintStream console = System.err;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @BeforeEach
    void capture() {
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restore() {
        System.setErr(console);
    }

    private List<String> lines() {
        return printed.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.matches(".*(never fired|injected no fault|nothing to act on).*"))
                .toList();
    }

    private static TestExecutionResult run(String name) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectMethod(
                        FaultsTestCase.class, name, World.class, RedisCluster.class, StatefulRedisConnection.class))
                .execute()
                .testEvents()
                .finished()
                .list()
                .get(0)
                .getRequiredPayload(TestExecutionResult.class);
    }

    @Test
    void misspelledMomentFailsTheTestAndListsTheMoments() {
        assertThat(run("misspelled").getThrowable().orElseThrow())
                .hasMessageStartingWith("A fault never fired: wait for the moment of"
                        + " late-answer at INCR of key cuont, call 1. Its moment has not occurred. These moments have"
                        + " occurred: \"INCR of key count\" (2 times), \"GET of key count\" (once)");
        assertThat(lines()).isEmpty();
    }

    @Test
    void callThatNeverComesFailsTheTest() {
        assertThat(run("lateCall").getThrowable().orElseThrow()).hasMessageContaining("Its moment has occurred once.");
    }

    @Test
    void faultsThatFiredOrWereAskedPassInSilence() {
        assertThat(run("firedOrAsked").getThrowable()).isEmpty();
        assertThat(lines()).isEmpty();
    }

    @Test
    void failedOrAbortedTestKeepsItsOwnResult() {
        assertThat(run("failing").getThrowable().orElseThrow()).hasMessageContaining("its own failure");
        assertThat(run("aborted").getStatus()).isEqualTo(TestExecutionResult.Status.ABORTED);
    }

    @Test
    void closedFaultsAndUnfinishedChainsFailTheTest() {
        assertThat(run("idle").getThrowable().orElseThrow().getMessage().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("never fired", "INCR of key closed"),
                        line -> assertThat(line).contains("never fired", "lose request of DECR"),
                        line -> assertThat(line).contains("selected GET at", "loseAnswer()"),
                        line -> assertThat(line).contains("selected the moment INCR", "inject(fault)"),
                        line -> assertThat(line).contains("selected the schedule", "start()"));
    }

    @Test
    void misspelledKeyFailsTheTestAndListsTheKeys() {
        assertThat(run("misspelledKey")
                        .getThrowable()
                        .orElseThrow()
                        .getMessage()
                        .lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("key=cuont", "only about: key count.", "mayNotFire()"),
                        line -> assertThat(line).contains("lose request of DECR", "served only: INCR"),
                        line -> assertThat(line).contains("counted only 1 of 2 calls"));
    }

    @Test
    void faultOnALinkThatNoClientUsesFailsTheTest() {
        assertThat(run("unusedLink").getThrowable().orElseThrow()).hasMessageContaining("never fired");
    }

    @Test
    void faultThatChanceHasSparedPasses() {
        assertThat(run("byChance").getThrowable()).isEmpty();
    }

    @Test
    void faultOfAClassHasAllItsTestsToFire() {
        var results = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(ClassFaultsTestCase.class))
                .execute();

        results.testEvents().assertStatistics(tests -> tests.succeeded(2));
        assertThat(results.containerEvents().failed().list())
                .singleElement()
                .asString()
                .contains("never fired: lose request of DECR")
                .doesNotContain("of INCR");
    }

    @Test
    void nodesWithNothingToSayCanBeSplit() {
        try (RedisCluster redis = RedisCluster.builder().start()) {
            redis.nodes().forEach(node -> node.kill());

            assertThat(redis.faults().isolate(redis.nodes().get(0)).isActive()).isTrue();
        }
    }

    @Test
    void faultWithNothingToActOnGetsALine() {
        assertThat(run("withoutTarget").getThrowable()).isEmpty();
        assertThat(lines()).containsExactly("A fault had nothing to act on: expire-keys at EFFECT shipped, call 1");
    }

    @Test
    void faultsOfASchedulePassInSilence() {
        assertThat(run("scheduled").getThrowable()).isEmpty();
        assertThat(lines()).isEmpty();
    }

    @Test
    void withoutJunitTheEndOfTheClusterFails() {
        assertThatThrownBy(() -> {
                    try (RedisCluster redis = RedisCluster.builder().start();
                            World world = World.of(redis)) {
                        world.faults().at("INCR of key count").inject("lose-answer");
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("never fired");
    }

    @EmbeddedRedis(cluster = false)
    static class ClassFaultsTestCase {
        @BeforeAll
        static void inject(RedisCluster redis) {
            RedisNodeFaults faults = redis.faults().on(redis.nodes().get(0));
            faults.command("INCR").delayResponse(Duration.ofMillis(1));
            faults.command("DECR").loseRequest();
        }

        @Test
        void reads(StatefulRedisConnection<String, String> client) {
            client.sync().get("count");
        }

        @Test
        void counts(StatefulRedisConnection<String, String> client) {
            client.sync().incr("count");
        }
    }

    @EmbeddedRedis(cluster = false)
    @SuppressWarnings("CheckReturnValue") // These tests make the mistake on purpose.
    static class FaultsTestCase {
        @Test
        void misspelled(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults().at("INCR of key cuont").inject("late-answer");
            client.sync().get("count");
            client.sync().incr("count");
            client.sync().incr("count");
        }

        @Test
        void misspelledKey(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            RedisNodeFaults faults = redis.faults().on(redis.nodes().get(0));
            faults.command("INCR").key("cuont").loseAnswer();
            faults.command("DECR").loseRequest();
            faults.command("INCR").onCall(2).loseAnswer();
            client.sync().incr("count");
        }

        @Test
        void unusedLink(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.link("db", redis.nodes().get(0).address()).requests().cut();
        }

        @Test
        void byChance(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            redis.faults()
                    .on(redis.nodes().get(0))
                    .command("INCR")
                    .withProbability(1e-12)
                    .loseRequest();
            client.sync().incr("count");
        }

        @Test
        void lateCall(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults().at("INCR of key count").onCall(2).inject("late-answer");
            client.sync().incr("count");
        }

        @Test
        void firedOrAsked(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults().at("INCR of key count").inject("late-answer");
            Fault asked = world.faults().at("INCR of key other").inject("late-answer");
            Fault closed =
                    redis.faults().on(redis.nodes().get(0)).command("DECR").loseRequest();
            world.faults().at("INCR of key third").inject("late-answer").mayNotFire();
            client.sync().incr("count");
            closed.close();
            assertThat(asked.timesFired() + closed.timesFired()).isZero();
        }

        @Test
        void failing(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults().at("INCR of key count").inject("late-answer");
            throw new AssertionError("its own failure");
        }

        @Test
        void aborted(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults().at("INCR of key count").inject("late-answer");
            abort();
        }

        @Test
        void idle(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults().at("INCR of key closed").inject("late-answer").close();
            redis.faults().on(redis.nodes().get(0)).command("DECR").loseRequest();
            redis.faults().on(redis.nodes().get(0)).command("GET").once();
            redis.faults().clients().to(redis.nodes().get(0)); // a mere target fails no test
            world.faults().at("INCR").onCall(2);
            world.faults().schedule(1).killLeaders();
        }

        @Test
        void withoutTarget(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults().at("EFFECT shipped").inject("expire-keys");
            world.effects("shipped").add("coat");
        }

        @Test
        void scheduled(World world, RedisCluster redis, StatefulRedisConnection<String, String> client) {
            world.faults()
                    .schedule(1)
                    .inOrder(FaultKind.LOSE_ANSWERS, FaultKind.REFUSE)
                    .every(Duration.ofMillis(10))
                    .run();
        }
    }
}

package io.embeddedcluster.redis.junit;

import static io.embeddedcluster.redis.junit.RedisChaosTest.entries;
import static io.embeddedcluster.redis.junit.RedisChaosTest.failures;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultKind;
import io.embeddedcluster.internal.fault.SeededSchedule;
import io.embeddedcluster.redis.RedisCluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisRedirectionException;

/** Under the faults that reach it, a wrong application fails, and its corrected twin passes. */
@Timeout(120)
@Tag("slow")
class ApplicationFaultsTest {

    private static EngineExecutionResults run(Class<?> testCase, String method) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(DiscoverySelectors.selectMethod(
                        testCase,
                        Stream.of(testCase.getDeclaredMethods())
                                .filter(each -> each.getName().equals(method))
                                .findFirst()
                                .orElseThrow()))
                .execute();
    }

    private static void assertPasses(Class<?> testCase, String method) {
        EngineExecutionResults results = run(testCase, method);
        assertThat(failures(results)).isEmpty();
        assertThat(entries(results, "result")).containsExactly("1 of 1 runs had a fault");
    }

    private static Jedis patientClient(ClusterNode node) {
        return new Jedis(
                HostAndPort.from(node.address()),
                DefaultJedisClientConfig.builder().timeoutMillis(30_000).build());
    }

    /** Repeats a command after each error that a retry can cure. */
    private static void retrying(RedisCluster redis, Runnable command) {
        redis.await().until("the command has succeeded", () -> {
            try {
                command.run();
                return true;
            } catch (JedisException failed) {
                return false;
            }
        });
    }

    @Test
    void applicationMustRetryWhileItsSlotMovesAndTheFailureShrinksToOneFault() {
        EngineExecutionResults results = run(ClusterTestCase.class, "trustsItsHashTag");

        assertThat(failures(results)).singleElement().asString().contains("TRYAGAIN");
        assertThat(entries(results, "shrinking"))
                .singleElement()
                .asString()
                .contains(
                        "has 1 of ",
                        ": MOVE_SLOT of slot ",
                        ".with(FaultKind.LAG)",
                        ".withApplicationFaults(ApplicationFault.MOVE_SLOT)");
        assertPasses(ClusterTestCase.class, "retries");
    }

    @Test
    void applicationMustNotExpectItsWriteAtAReplica() {
        assertThat(failures(run(SingleTestCase.class, "doesNotCheckItsWait")))
                .singleElement()
                .asString()
                .contains("the replica's value");
        assertPasses(SingleTestCase.class, "waitsForTheReplica");
    }

    @Test
    void applicationMustRetryWhileItsServerIsReadOnly() {
        assertThat(failures(run(SingleTestCase.class, "trustsItsMaster")))
                .singleElement()
                .asString()
                .contains("READONLY");
        assertPasses(SingleTestCase.class, "retries");
    }

    @Test
    void stormDoesNotCutItsLastOutageShort() {
        assertThat(failures(run(SingleTestCase.class, "givesUp")))
                .singleElement()
                .asString()
                .contains("the application has given up");
        assertPasses(SingleTestCase.class, "outlastsAnOutage");
    }

    @Test
    void faultThatTheServersDoNotHaveIsRefused() {
        assertThat(failures(run(SingleTestCase.class, "hasNoSlots")))
                .singleElement()
                .asString()
                .endsWith(
                        "MOVE_SLOT in a schedule of faults (expected: a kind that these servers have: [ANY, LAG_REPLICA, FAIL_OVER, OUTAGE])");
    }

    @Test
    void faultWithoutASubjectEndsItsScheduleAndFails() {
        try (RedisCluster redis = RedisCluster.builder().replicasPerMaster(0).start()) {
            Fault schedule = ((SeededSchedule) redis.faults().schedule(1))
                    .withPatience(Duration.ofMillis(10))
                    .withApplicationFaults(ApplicationFault.MOVE_SLOT)
                    .every(Duration.ofMillis(1))
                    .start();

            redis.await().until("the schedule has given up", () -> !schedule.isActive());

            assertThat(schedule.timesFired()).isZero();
            assertThatThrownBy(schedule::close)
                    .hasMessageContainingAll("MOVE_SLOT has found no subject", "a slot with a key");
            assertThat(redis.faults().active()).isEmpty();
        }
    }

    @Test
    void explorationMovesTheSlotAndTheMasterOfARequest() {
        assertThat(failures(run(ClusterTestCase.class, "meetsBothFaultTypes"))).isEmpty();
    }

    @EmbeddedRedis(
            lifetime = Lifetime.METHOD,
            config = {"appendonly=yes", "cluster-node-timeout=5000"})
    static class ClusterTestCase {

        @ChaosTest(runs = 1, everyMillis = 20, faults = FaultKind.LAG, applicationFaults = ApplicationFault.MOVE_SLOT)
        void trustsItsHashTag(Storm storm, RedisClusterClient client) {
            while (storm.lastsFor(20)) {
                client.mset("{cart}items", "coat", "{cart}price", "90");
            }
        }

        @ChaosTest(runs = 1, everyMillis = 50, applicationFaults = ApplicationFault.MOVE_SLOT)
        void retries(Storm storm, RedisCluster redis, RedisClusterClient client) {
            while (storm.lastsFor(3)) {
                retrying(redis, () -> client.mset("{cart}items", "coat", "{cart}price", "90"));
            }
            assertThat(redis.lostWrites()).isEmpty();
        }

        @Test
        void meetsBothFaultTypes(World world, RedisCluster redis) {
            Fault move = world.faults().at("SET of key cart").inject("move-slot");
            ClusterNode source = redis.masterOf("cart");
            try (move;
                    Jedis client = patientClient(source)) {
                assertThatThrownBy(() -> client.set("cart", "coat")).isInstanceOf(JedisRedirectionException.class);
            }
            ClusterNode target = redis.await().masterOf("cart").isNot(source);

            Fault failover = world.faults().at("INCR of key cart").inject("fail-over");
            try (failover;
                    Jedis client = patientClient(target)) {
                assertThatThrownBy(() -> client.incr("cart")).hasMessageStartingWith("MOVED");
            }
            assertThat(redis.masterOf("cart")).isNotEqualTo(target);
            assertThat(List.of(move, failover)).allMatch(fault -> fault.timesFired() == 1);
        }
    }

    @EmbeddedRedis(cluster = false, replicasPerMaster = 1, lifetime = Lifetime.METHOD, config = "appendonly=yes")
    static class SingleTestCase {

        /** The wrong application waits for this time, and does not look at the result. */
        private static final int USUAL_LAG_MILLIS = 200;

        private static void writesAndReads(Storm storm, int faultCount, RedisCluster redis, int patienceMillis) {
            try (Jedis master = patientClient(redis.node(1));
                    Jedis replica = patientClient(redis.node(2))) {
                while (storm.lastsFor(faultCount)) {
                    String count = String.valueOf(master.incr("count"));
                    master.waitReplicas(1, patienceMillis);
                    assertThat(replica.get("count")).as("the replica's value").isEqualTo(count);
                }
            }
        }

        @ChaosTest(runs = 1, shrinkSeconds = 0, applicationFaults = ApplicationFault.LAG_REPLICA)
        void doesNotCheckItsWait(Storm storm, RedisCluster redis) {
            writesAndReads(storm, 20, redis, USUAL_LAG_MILLIS);
        }

        @ChaosTest(runs = 1, applicationFaults = ApplicationFault.LAG_REPLICA)
        void waitsForTheReplica(Storm storm, RedisCluster redis) {
            writesAndReads(storm, 1, redis, 0);
        }

        @ChaosTest(runs = 1, everyMillis = 20, shrinkSeconds = 0, applicationFaults = ApplicationFault.FAIL_OVER)
        void trustsItsMaster(Storm storm, RedisCluster redis) {
            try (Jedis client = patientClient(redis.node(1))) {
                while (storm.lastsFor(20)) {
                    client.set("cart", "coat");
                }
            }
        }

        @ChaosTest(runs = 1, everyMillis = 20, applicationFaults = ApplicationFault.FAIL_OVER)
        void retries(Storm storm, RedisCluster redis, RedisClient client) {
            while (storm.lastsFor(1)) {
                retrying(redis, () -> client.set("cart", "coat"));
            }
            assertThat(redis.lostWrites()).isEmpty();
        }

        @ChaosTest(runs = 1, everyMillis = 20, shrinkSeconds = 0, applicationFaults = ApplicationFault.OUTAGE)
        void givesUp(Storm storm, RedisClient client) {
            long lastSuccessNanos = System.nanoTime();
            while (storm.lastsFor(1)) {
                if (catchThrowable(client::ping) == null) {
                    lastSuccessNanos = System.nanoTime();
                } else if (System.nanoTime() - lastSuccessNanos
                        > Duration.ofSeconds(1).toNanos()) {
                    throw new IllegalStateException("the application has given up");
                }
            }
        }

        @ChaosTest(runs = 1, everyMillis = 20, applicationFaults = ApplicationFault.OUTAGE)
        void outlastsAnOutage(Storm storm, RedisCluster redis, RedisClient client) {
            redis.await().until("the client is served after the storm", () -> {
                boolean isOver = !storm.lastsFor(1);
                return catchThrowable(client::ping) == null && isOver;
            });
        }

        @ChaosTest(runs = 1, applicationFaults = ApplicationFault.MOVE_SLOT)
        void hasNoSlots() {}
    }
}

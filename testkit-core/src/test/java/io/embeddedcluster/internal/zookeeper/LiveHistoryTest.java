package io.embeddedcluster.internal.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.zookeeper.LiveScenario.Fault;
import io.embeddedcluster.internal.zookeeper.QuorumMutationTest.Mutation;
import io.embeddedcluster.internal.zookeeper.replicated.QuorumRules;
import io.embeddedcluster.internal.zookeeper.wire.OpCode;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: the guarantees that {@link QuorumSimulationTest} checks with simulated servers and clients also hold for live servers
 * and the real client.
 *
 * <p>Method: three servers, and ten real clients that send all kinds of requests, several at a time, while each {@link Fault}
 * happens once. All messages between clients and servers are recorded. At the end, the same checker compares them with the
 * entries that the servers have applied. The results that the applications got for their writes are checked too, except after a
 * lost connection.
 *
 * <p>More runs, with the faults in another order: {@code -Dtest.excludedGroups= -Dquorum.live.seeds=1-40}. A seed does not
 * repeat the exact run.
 */
@Tag("comparison")
class LiveHistoryTest {

    private static final List<OpCode> OPERATIONS = List.of(
            OpCode.CREATE,
            OpCode.CREATE2,
            OpCode.CREATE_CONTAINER,
            OpCode.CREATE_TTL,
            OpCode.DELETE,
            OpCode.SET_DATA,
            OpCode.SET_ACL,
            OpCode.MULTI,
            OpCode.MULTI_READ,
            OpCode.SYNC,
            OpCode.EXISTS,
            OpCode.GET_DATA,
            OpCode.GET_ACL,
            OpCode.GET_CHILDREN,
            OpCode.GET_CHILDREN2,
            OpCode.GET_EPHEMERALS,
            OpCode.GET_ALL_CHILDREN_NUMBER,
            OpCode.ADD_WATCH,
            OpCode.REMOVE_WATCHES,
            OpCode.SET_WATCHES2,
            OpCode.CLOSE_SESSION);

    private static final int MAX_OUTSTANDING = 12;

    /** With few waiting requests, more of them happen at the critical moment. */
    private static final int MUTANT_MAX_OUTSTANDING = 2;

    /** A broken rule shows only by chance. The rarest one, a sync that is answered too early, shows in every fourth run. */
    private static final int MUTANT_LIVES = 100;

    /** The faults that can reveal each broken rule. */
    private static final Map<Mutation, List<Fault>> TRIALS = Map.of(
            Mutation.ANSWERS_BEFORE_THE_COMMIT, List.of(Fault.LEADER_SPLIT_OFF, Fault.LEADER_SPLIT_OFF),
            Mutation.ANSWERS_SYNCS_WITHOUT_THE_LEADER, Collections.nCopies(6, Fault.FOLLOWER_SPLIT_OFF),
            Mutation.SENDS_WATCH_EVENTS_AFTER_THE_REPLY, List.of(Fault.CONNECTIONS_CUT),
            Mutation.KEEPS_EPHEMERALS_OF_ENDED_SESSIONS, Collections.nCopies(3, Fault.SESSIONS_EXPIRED),
            Mutation.ACCEPTS_WRITES_OF_MOVED_SESSIONS, Collections.nCopies(3, Fault.FOLLOWER_LEFT_WHILE_PAUSED));

    @Test
    void guaranteesHold() throws Exception {
        live(0);
    }

    @Test
    @Tag("soak")
    void guaranteesHoldForManyMoreSeeds() {
        SeedRange.of("quorum.live.seeds", 1, 40).forEach(seed -> {
            try {
                live(seed);
            } catch (Throwable problem) {
                throw new AssertionError("life " + seed, problem);
            }
        });
    }

    private static void live(long seed) throws Exception {
        LiveScenario life = new LiveScenario(seed, new QuorumRules(), MAX_OUTSTANDING);
        try (life) {
            life.disturb();
            life.makePeace();
        }
        assertThat(life.violations()).isEmpty();
        System.out.println("life " + seed + ": " + life.answered() + " " + life.counts());
        // If something never happens in a run, the run does not test it.
        assertThat(life.fired()).containsExactlyInAnyOrder(Fault.values());
        assertThat(life.answered()).containsKeys(OPERATIONS.toArray(OpCode[]::new));
        assertThat(life.answered().values().stream().mapToInt(Integer::intValue).sum())
                .as("requests answered")
                .isGreaterThan(2_000);
        Map<String, Long> counts = life.counts();
        assertThat(counts.get("changes of the leader")).isGreaterThanOrEqualTo(3);
        assertThat(counts.get("sessions expired by the leader")).isGreaterThanOrEqualTo(2);
        assertThat(counts.get("sessions whose expiry the client saw")).isGreaterThanOrEqualTo(1);
        assertThat(counts.get("sessions moved")).isGreaterThan(20);
        assertThat(counts.get("messages stopped by splits")).isGreaterThan(10);
        assertThat(counts.get("watch events")).isGreaterThan(500);
    }

    static Set<Mutation> trials() {
        return new TreeSet<>(TRIALS.keySet());
    }

    @ParameterizedTest
    @MethodSource("trials")
    void brokenRuleIsFound(Mutation mutation) throws IOException {
        for (long seed = 0; seed < MUTANT_LIVES; seed++) {
            List<String> found = violations(seed, mutation);
            if (!found.isEmpty()) {
                System.out.printf("%s is found by run %s: %s%n", mutation, seed, found.get(0));
                assertThat(found).anySatisfy(violation -> assertThat(violation).containsPattern(mutation.promise()));
                return;
            }
        }
        fail(mutation + " passes " + MUTANT_LIVES + " lives unnoticed");
    }

    private static List<String> violations(long seed, Mutation mutation) throws IOException {
        LiveScenario life = new LiveScenario(seed, mutation.rules(), MUTANT_MAX_OUTSTANDING);
        try (life) {
            for (Fault fault : TRIALS.get(mutation)) {
                life.disturb(fault);
            }
        } catch (AssertionError | RuntimeException broken) {
            // A broken server may stop serving. Everything before that is checked.
        }
        return life.violations();
    }
}

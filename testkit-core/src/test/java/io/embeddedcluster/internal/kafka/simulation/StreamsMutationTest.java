package io.embeddedcluster.internal.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: show that the simulation of {@link StreamsSimulationTest} finds defects. A coordinator that breaks one rule must fail, and the
 * failure must name the guarantee.
 *
 * <p>Replay: the test prints the seed that failed; {@code -Dstreams.mutation.seeds=17-18} tries only this seed.
 */
@Tag("seeds")
class StreamsMutationTest {
    private static final int SEEDS = 200;
    private static final String TWO_ACTIVE =
            "a task is active on one member|one owner|who has lost a partition does not commit it";
    private static final String TWICE_IN_PROCESS = "a process has a task once";
    private static final String STUCK = "each task has its active and its standby member|the group settles";

    /** A coordinator with one broken rule, and a pattern for the message of the failure. */
    static class Bug extends CoordinatorRules {
        private final String name;
        private final String promise;

        Bug(String name, String promise) {
            this.name = name;
            this.promise = promise;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Bug> bugs() {
        return List.of(
                new Bug("gives away a task that another member runs", TWO_ACTIVE) {
                    @Override
                    public boolean isFree(boolean isHeld) {
                        return true;
                    }
                },
                new Bug("does not wait until a member has revoked its tasks", TWO_ACTIVE + "|" + TWICE_IN_PROCESS) {
                    @Override
                    public boolean hasRevoked(boolean listsTasks, boolean listsRevokedTask) {
                        return listsTasks;
                    }
                },
                new Bug("takes a heartbeat without tasks for a revocation", TWO_ACTIVE + "|" + TWICE_IN_PROCESS) {
                    @Override
                    public boolean hasRevoked(boolean listsTasks, boolean listsRevokedTask) {
                        return !listsRevokedTask;
                    }
                },
                new Bug("gives a task to two threads of one process", TWICE_IN_PROCESS) {
                    @Override
                    public boolean isFreeInProcess(boolean isHeldInProcess) {
                        return true;
                    }
                },
                new Bug("plans a standby task beside its active task", STUCK) {
                    @Override
                    public boolean mayPlanStandby(boolean hasTask) {
                        return true;
                    }
                },
                new Bug("assigns nothing after a member has left", STUCK) {
                    @Override
                    public boolean raisesEpochAfterLeave() {
                        return false;
                    }
                },
                new Bug("does not tell a member that joins again its tasks", STUCK) {
                    @Override
                    public boolean sendsTasks(boolean joins, boolean haveTasksChanged) {
                        return haveTasksChanged;
                    }
                },
                new Bug("keeps members that died under the former coordinator", STUCK) {
                    @Override
                    public boolean startsSessionsAfterLoad() {
                        return false;
                    }
                },
                new Bug("keeps dead members", STUCK) {
                    @Override
                    public boolean mustExpel(boolean isWaitingForAnswer) {
                        return false;
                    }
                },
                new Bug("takes offsets of former members", "who has lost a partition does not commit it") {
                    @Override
                    public boolean mayCommit(boolean isMember, boolean isOfPresentGeneration) {
                        return true;
                    }
                },
                new Bug("tells what is not replicated", TWO_ACTIVE + "|committed offsets never go back") {
                    @Override
                    public boolean awaitCommit() {
                        return false;
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void aBrokenRuleIsFoundOut(Bug bug) {
        BrokerRules rules = new BrokerRules() {
            @Override
            public CoordinatorRules coordinators() {
                return bug;
            }
        };
        long[] last = {0};

        assertThatThrownBy(
                        () -> SeedRange.of("streams.mutation.seeds", 0, SEEDS).forEach(seed -> {
                            last[0] = seed;
                            new StreamsSimulation(seed, rules).run();
                        }),
                        "%s",
                        bug)
                .hasMessageFindingMatch(bug.promise);
        System.out.println("\"" + bug + "\" is found by seed " + last[0]);
    }
}

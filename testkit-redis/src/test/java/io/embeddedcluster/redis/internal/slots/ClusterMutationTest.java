package io.embeddedcluster.redis.internal.slots;

import static org.junit.jupiter.api.Assertions.fail;

import io.embeddedcluster.internal.host.simulated.SimulationFailure;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Goal: {@link ClusterSimulationTest} finds every broken rule of the cluster.
 *
 * <p>Method: each entry of the table is a cluster with one broken rule. At least one of the seeds must then fail. The simulation is deterministic.
 * So if a mutation passes after a change, the simulation needs more or other faults.
 *
 * <p>Replay: the test prints the seed that found the mutation; {@code -Dcluster.mutation.seed=17} runs only that seed.
 */
@Tag("seeds")
class ClusterMutationTest {

    private static final int SEEDS = 200;

    /** A cluster with one broken rule. */
    enum Mutation {
        VOTES_TWICE_IN_AN_EPOCH(0, new ClusterRules() {
            @Override
            boolean mayVote(long lastVoteEpoch, long currentEpoch) {
                return true;
            }
        }),
        ANSWERS_BEFORE_THE_SYNC(4, new ClusterRules() {
            @Override
            boolean sendsAfterSync() {
                return false;
            }
        }),
        VOTES_IN_OLD_EPOCHS(6, new ClusterRules() {
            @Override
            boolean isOver(long requestEpoch, long currentEpoch) {
                return false;
            }
        }),
        WINNER_KEEPS_ITS_OLD_EPOCH(0, new ClusterRules() {
            @Override
            long winningEpoch(long electionEpoch, long oldEpoch) {
                return oldEpoch;
            }
        }),
        WINS_WITHOUT_VOTES(5, new ClusterRules() {
            @Override
            int quorum(int voters) {
                return 0;
            }
        }),
        ONE_VOTE_IS_ENOUGH(19, new ClusterRules() {
            @Override
            int quorum(int voters) {
                return 1;
            }
        }),
        HALF_OF_THE_VOTES_IS_ENOUGH(19, new ClusterRules() {
            @Override
            int quorum(int voters) {
                return voters / 2;
            }
        }),
        FIRST_CLAIM_WINS(0, new ClusterRules() {
            @Override
            boolean takesSlot(long claimEpoch, long ownerEpoch) {
                return false;
            }
        }),
        LAST_CLAIM_WINS(0, new ClusterRules() {
            @Override
            boolean takesSlot(long claimEpoch, long ownerEpoch) {
                return true;
            }
        }),
        KEEPS_EQUAL_EPOCHS(37, new ClusterRules() {
            @Override
            boolean yieldsTo(String otherId, String ownId) {
                return false;
            }
        });

        @SuppressWarnings("ImmutableEnumChecker") // it has no fields
        private final ClusterRules rules;

        private final long firstSeed;

        /** @param firstSeed at which the search begins; the seed that found the mutation last saves time */
        Mutation(long firstSeed, ClusterRules rules) {
            this.firstSeed = firstSeed;
            this.rules = rules;
        }
    }

    @ParameterizedTest
    @EnumSource
    void brokenRuleIsFound(Mutation mutation) {
        Long only = Long.getLong("cluster.mutation.seed");
        long from = only == null ? mutation.firstSeed : only;
        long to = only == null ? from + SEEDS : only + 1;
        for (long seed = from; seed < to; seed++) {
            String found = failure(seed, mutation.rules);
            if (found != null) {
                System.out.printf(
                        "%s is found by seed %s: %s%n",
                        mutation, seed, found.lines().findFirst().orElse(""));
                return;
            }
        }
        fail(mutation + " passes seeds " + from + " to " + (to - 1) + " unnoticed");
    }

    private static @Nullable String failure(long seed, ClusterRules rules) {
        try {
            new ClusterSimulation(seed, rules).run();
            return null;
        } catch (AssertionError | SimulationFailure found) {
            return String.valueOf(found.getMessage());
        }
    }
}

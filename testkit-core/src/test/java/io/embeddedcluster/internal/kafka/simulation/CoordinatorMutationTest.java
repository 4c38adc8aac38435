package io.embeddedcluster.internal.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;
import io.embeddedcluster.internal.kafka.rules.ShareRules;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Goal: show that the simulations of {@link GroupSimulationTest}, {@link TransactionSimulationTest} and {@link ShareSimulationTest} find
 * defects. Coordinators and leaders that break a guarantee must fail, and the failure must name this guarantee.
 *
 * <p>Method: as in {@link BrokerMutationTest}.
 *
 * <p>Replay: the test prints the seed that failed; {@code -Dcoordinators.mutation.seeds=17-18} tries only this seed.
 */
@Tag("seeds")
class CoordinatorMutationTest {

    private static final int SEEDS = 300;

    /** Either check may fail first, depending on what is missing. */
    private static final String ONCE = "output exactly once|committed offsets and output agree";

    private static final String AGAIN = "an acknowledged record does not come again|a record is accepted once";

    /** Coordinators with one broken rule, the simulation that finds it, and a pattern for the message of the failure. */
    enum Mutation {
        TELLS_A_GROUP_WHAT_IS_NOT_REPLICATED(
                GroupSimulation::new, "committed offsets never go back|one owner", new CoordinatorRules() {
                    @Override
                    public boolean awaitCommit() {
                        return false;
                    }
                }),
        BEGINS_NO_NEW_GENERATION(
                GroupSimulation::new, "one owner of a partition in a generation", new CoordinatorRules() {
                    @Override
                    public int nextGeneration(int before) {
                        return Math.max(1, before);
                    }
                }),
        KEEPS_A_DEAD_MEMBER(GroupSimulation::new, "the group settles", new CoordinatorRules() {
            @Override
            public boolean mustExpel(boolean isWaitingForAnswer) {
                return false;
            }
        }),
        TAKES_OFFSETS_OF_FORMER_MEMBERS(
                GroupSimulation::new, "who has lost a partition does not commit it", new CoordinatorRules() {
                    @Override
                    public boolean mayCommit(boolean isMember, boolean isOfPresentGeneration) {
                        return true;
                    }
                }),
        GIVES_AWAY_WHAT_OTHERS_STILL_READ(
                GroupSimulation::new, "who has lost a partition does not commit it", new CoordinatorRules() {
                    @Override
                    public boolean isFree(boolean isHeld) {
                        return true;
                    }
                }),
        TELLS_A_PRODUCER_WHAT_IS_NOT_REPLICATED(
                TransactionSimulation::new,
                // If the coordinator that replaces this one never learned of a transaction, nothing ends the
                // transaction.
                "sequences are contiguous|one owner|the pipeline is done|" + ONCE,
                new CoordinatorRules() {
                    @Override
                    public boolean awaitCommit() {
                        return false;
                    }
                }),
        COUNTS_OFFSETS_OF_ABORTED_TRANSACTIONS(TransactionSimulation::new, ONCE, new CoordinatorRules() {
            @Override
            public boolean doOffsetsCount(boolean isTransactionCommitted) {
                return true;
            }
        }),
        TELLS_OFFSETS_THAT_ARE_ABOUT_TO_CHANGE(TransactionSimulation::new, ONCE, new CoordinatorRules() {
            @Override
            public boolean holdBackPendingOffsets() {
                return false;
            }
        }),
        FORGETS_OFFSETS_OF_OPEN_TRANSACTIONS(TransactionSimulation::new, ONCE, new CoordinatorRules() {
            @Override
            public boolean rememberOffsetsOfOpenTransactions() {
                return false;
            }
        }),
        LEAVES_PRODUCERS_THEIR_EPOCH(
                TransactionSimulation::new, ONCE + "|the pipeline is done", new CoordinatorRules() {
                    @Override
                    public boolean raiseProducerEpoch() {
                        return false;
                    }
                }),
        LETS_A_FENCED_PRODUCER_GO_ON(TransactionSimulation::new, ONCE, new CoordinatorRules() {
            @Override
            public boolean isFenced(short epoch, short presentEpoch) {
                return false;
            }
        }),
        FORGETS_MARKERS_WHEN_ANOTHER_BROKER_LEADS(
                TransactionSimulation::new, "no transaction hangs|the pipeline is done", new CoordinatorRules() {
                    @Override
                    public boolean mustWriteMarkers(boolean isEnding) {
                        return false;
                    }
                }),
        SHOWS_RECORDS_OF_OPEN_TRANSACTIONS(TransactionSimulation::new, ONCE, new BrokerRules() {
            @Override
            public long stableEnd(long lastStableOffset, long highWatermark) {
                return highWatermark;
            }
        }),
        TAKES_THE_NEXT_EPOCH_INTO_THE_LAST_TRANSACTION(TransactionSimulation::new, ONCE, new BrokerRules() {
            @Override
            public boolean isInTransaction(boolean isOpen, boolean isOfItsEpoch) {
                return isOpen;
            }
        }),
        LETS_ANY_MEMBER_ACKNOWLEDGE(ShareSimulation::new, "no record is lost", new ShareRules() {
            @Override
            public boolean mayAcknowledge(boolean hasLock) {
                return true;
            }
        }),
        NEVER_ENDS_A_LOCK(ShareSimulation::new, "no record is held for ever", new ShareRules() {
            @Override
            public long lockEndMillis(long nowMillis, long durationMillis) {
                return nowMillis + 3_600_000;
            }
        }),
        COUNTS_ONLY_THE_FIRST_DELIVERY(ShareSimulation::new, "no record is held for ever", new ShareRules() {
            @Override
            public int nextDeliveryCount(int before) {
                return 1;
            }
        }),
        ARCHIVES_BEFORE_THE_LAST_DELIVERY(ShareSimulation::new, "no record is lost", new ShareRules() {
            @Override
            public boolean isExhausted(int deliveryCount, int limit) {
                return deliveryCount >= limit - 1;
            }
        }),
        DELIVERS_BEYOND_THE_LIMIT(ShareSimulation::new, "deliveries are counted", new ShareRules() {
            @Override
            public boolean isExhausted(int deliveryCount, int limit) {
                return deliveryCount > limit;
            }
        }),
        MOVES_THE_START_OFFSET_OVER_ACQUIRED_RECORDS(ShareSimulation::new, "no record is lost", new ShareRules() {
            @Override
            public boolean mayPass(boolean isFinal, boolean isAcquired) {
                return isFinal || isAcquired;
            }
        }),
        CONFIRMS_WHAT_IS_NOT_STORED(ShareSimulation::new, AGAIN, new ShareRules() {
            @Override
            public boolean isAcknowledged(boolean isStored) {
                return true;
            }
        }),
        RESTORES_ONLY_THE_START_OFFSET(ShareSimulation::new, AGAIN, new ShareRules() {
            @Override
            public boolean restoresRecords() {
                return false;
            }
        }),
        TAKES_WRITES_OF_FORMER_LEADERS(ShareSimulation::new, AGAIN, new ShareRules() {
            @Override
            public boolean isFenced(int leaderEpoch, int newestLeaderEpoch) {
                return false;
            }
        }),
        FORGETS_UPDATES_IN_A_SNAPSHOT(ShareSimulation::new, AGAIN, new ShareRules() {
            @Override
            public boolean snapshotsEarlierUpdates() {
                return false;
            }
        }),
        // If the next coordinator lacks the first snapshot, no leader can load the share-partition.
        TELLS_A_LEADER_WHAT_IS_NOT_REPLICATED(
                ShareSimulation::new, AGAIN + "|no record is held for ever", new CoordinatorRules() {
                    @Override
                    public boolean awaitCommit() {
                        return false;
                    }
                });

        private final Pattern promise;

        @SuppressWarnings("ImmutableEnumChecker") // it has no fields
        private final BiFunction<Long, BrokerRules, SeededSimulation> simulations;

        @SuppressWarnings("ImmutableEnumChecker") // it has no fields
        private final BrokerRules rules;

        Mutation(BiFunction<Long, BrokerRules, SeededSimulation> simulations, String promise, BrokerRules rules) {
            this.simulations = simulations;
            this.promise = Pattern.compile(promise);
            this.rules = rules;
        }

        Mutation(BiFunction<Long, BrokerRules, SeededSimulation> simulations, String promise, CoordinatorRules rules) {
            this(simulations, promise, new BrokerRules() {
                @Override
                public CoordinatorRules coordinators() {
                    return rules;
                }
            });
        }

        Mutation(BiFunction<Long, BrokerRules, SeededSimulation> simulations, String promise, ShareRules rules) {
            this(simulations, promise, new BrokerRules() {
                @Override
                public ShareRules shares() {
                    return rules;
                }
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBrokenRuleIsFoundOut(Mutation mutation) {
        SeedRange seeds = SeedRange.of("coordinators.mutation.seeds", 0, SEEDS);
        for (long seed = seeds.from(); seed < seeds.to(); seed++) {
            try {
                mutation.simulations.apply(seed, mutation.rules).run();
            } catch (AssertionError | RuntimeException found) {
                System.out.println(mutation + " is found by seed " + seed + ": " + found.getMessage());
                assertThat(found.getMessage()).containsPattern(mutation.promise);
                return;
            }
        }
        fail(mutation + " is not found by " + seeds);
    }
}

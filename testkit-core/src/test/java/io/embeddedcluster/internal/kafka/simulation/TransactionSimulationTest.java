package io.embeddedcluster.internal.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.host.simulated.SimulationFailure;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: after any faults of a pipeline that consumes, transforms and produces in transactions, and of its brokers, a read-committed
 * consumer finds exactly one result for each record, and the committed offsets match the results.
 *
 * <p>Method: {@value #SEEDS} seeds. Each simulates three brokers and two instances of the pipeline. The instances die, leave and are
 * paused, while brokers have the faults of {@link BrokerSimulationTest}, whose guarantees are checked too. Some transaction markers arrive
 * late, and so do some EndTxn requests if the transaction version can handle that. Every third simulation uses transaction version 1, which
 * cannot. {@link OutputPromises} reads the results all the time. At the end all faults are healed. Then the pipeline must finish its input,
 * no transaction may hang, and no result may be missing. {@link CoordinatorMutationTest} shows that broken guarantees are found.
 *
 * <p>A defect that this test has found has a test of its own: records of the next transaction came before the marker of the last one, and
 * were committed with it ({@code PartitionLogTest}).
 *
 * <p>More seeds, or the replay of one: {@code mvn test -pl testkit-core -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest.excludedGroups=soak -Dtest=TransactionSimulationTest
 * -Dtransactions.seeds=17-18}.
 */
class TransactionSimulationTest {

    private static final int SEEDS = 30;

    @Test
    @Tag("seeds")
    void promisesHoldUnderEverySeed() {
        SeedRange seeds = SeedRange.of("transactions.seeds", 0, SEEDS);
        Map<String, Long> totals = SeededSimulation.runAll(
                seeds, "transactions.seeds", seed -> new TransactionSimulation(seed, new BrokerRules()));
        // If an event never happens in the simulation, the simulation does not test it.
        if (seeds.to() - seeds.from() >= SEEDS) {
            assertThat(totals)
                    .containsKeys(
                            "transactions committed",
                            "transactions aborted or given up",
                            "members killed",
                            "members paused",
                            "simulations with another leader of __consumer_offsets",
                            "simulations with another leader of __transaction_state",
                            "simulations with another leader of results");
        }
    }

    /**
     * The defect that transaction version 2 repairs: an EndTxn arrives after its producer has sent it again and has continued, and ends the
     * next transaction in the middle.
     *
     * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-890%3A+Transactions+Server-Side+Defense KIP-890
     */
    @Test
    @Tag("seeds")
    void aLateEndHitsTheNextTransactionWithVersion1Only() {
        // About one seed in sixty shows the defect.
        long seed = LongStream.range(60, 360)
                .filter(each -> failureWithLateEnds(each, 1).isPresent())
                .findFirst()
                .orElseThrow(() -> new AssertionError("none of 300 seeds shows it"));

        assertThat(failureWithLateEnds(seed, 1).orElseThrow())
                .containsPattern("output exactly once|committed offsets and output agree");
        assertThat(failureWithLateEnds(seed, 2)).as("failure of seed " + seed).isEmpty();
    }

    private static Optional<String> failureWithLateEnds(long seed, int transactionVersion) {
        try {
            new TransactionSimulation(seed, transactionVersion, true, new BrokerRules()).run();
            return Optional.empty();
        } catch (BrokenPromise | SimulationFailure found) {
            return Optional.of(String.valueOf(found.getMessage()));
        }
    }

    @Test
    @Tag("simulation")
    void aSeedGivesTheSameTraceTwice() {
        for (long seed = 0; seed < 2; seed++) {
            assertThat(traceHash(seed))
                    .as("trace of the second run of seed " + seed)
                    .isEqualTo(traceHash(seed));
        }
    }

    private static long traceHash(long seed) {
        TransactionSimulation simulation = new TransactionSimulation(seed, new BrokerRules());
        simulation.run();
        return simulation.world().traceHash();
    }
}

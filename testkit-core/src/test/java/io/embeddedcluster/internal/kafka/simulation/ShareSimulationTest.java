package io.embeddedcluster.internal.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: after any faults of the members of a share group, of the leaders of its partitions and of its coordinators, each record is accepted
 * once or archived by its delivery count, and no record is lost or held for ever.
 *
 * <p>Method: {@value #SEEDS} seeds. Each simulates three brokers, two partitions and three members. The members leave, die and are paused,
 * while brokers have the faults of {@link BrokerSimulationTest}. {@link SharePromises} lists the checks. At the end all faults are healed,
 * and all records must become final. {@link CoordinatorMutationTest} shows that broken guarantees are found.
 *
 * <p>More seeds, or the replay of one: {@code -Dtest=ShareSimulationTest -Dtest.excludedGroups=soak -Dshares.seeds=17-18}.
 */
class ShareSimulationTest {

    private static final int SEEDS = 2_000;

    @Test
    @Tag("seeds")
    void promisesHoldUnderEverySeed() {
        SeedRange seeds = SeedRange.of("shares.seeds", 0, SEEDS);
        Map<String, Long> totals =
                SeededSimulation.runAll(seeds, "shares.seeds", seed -> new ShareSimulation(seed, new BrokerRules()));
        // If an event never happens in the simulation, the simulation does not test it.
        if (seeds.to() - seeds.from() >= SEEDS) {
            assertThat(totals)
                    .containsKeys(
                            "records accepted or rejected",
                            "renewals",
                            "acknowledgements with INVALID_RECORD_STATE",
                            "acknowledgements with NOT_LEADER_OR_FOLLOWER",
                            "locks that end with lock-timeout",
                            "locks that end with connection-lost",
                            "locks that end with delivery-limit",
                            "members killed",
                            "simulations with another leader of work",
                            "simulations with another leader of __consumer_offsets",
                            "simulations with another leader of __share_group_state");
        }
    }

    @Test
    @Tag("simulation")
    void aSeedGivesTheSameTraceTwice() {
        assertThat(traceHash()).isEqualTo(traceHash());
    }

    private static long traceHash() {
        ShareSimulation simulation = new ShareSimulation(0, new BrokerRules());
        simulation.run();
        return simulation.world().traceHash();
    }
}

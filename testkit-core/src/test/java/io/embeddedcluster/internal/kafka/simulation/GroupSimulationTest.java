package io.embeddedcluster.internal.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: after any faults of the members of a consumer group and of its coordinators, a partition has one owner in each generation,
 * committed offsets never go back, every record is delivered, and the group settles.
 *
 * <p>Method: {@value #SEEDS} seeds. Each simulates three brokers with one partition of {@code __consumer_offsets}, and four members, one of
 * them static. The seeds take turns with the classic protocol, the consumer protocol, and both in one group. The members join, leave, die
 * and are paused, while brokers have the faults of {@link BrokerSimulationTest}, whose guarantees are checked too. {@link GroupPromises}
 * lists the checks for each response to a member. At the end all faults are healed. Then all members must work in one generation and commit
 * everything, and do so again after one member has died. {@link CoordinatorMutationTest} shows that broken guarantees are found.
 *
 * <p>More seeds, or the replay of one: {@code mvn test -pl testkit-core -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest.excludedGroups=soak -Dtest=GroupSimulationTest
 * -Dgroups.seeds=17-18}.
 */
class GroupSimulationTest {

    private static final int SEEDS = 40;

    @Test
    @Tag("seeds")
    void promisesHoldUnderEverySeed() {
        SeedRange seeds = SeedRange.of("groups.seeds", 0, SEEDS);
        Map<String, Long> totals =
                SeededSimulation.runAll(seeds, "groups.seeds", seed -> new GroupSimulation(seed, new BrokerRules()));
        // If an event never happens in the simulation, the simulation does not test it.
        if (seeds.to() - seeds.from() >= SEEDS) {
            assertThat(totals)
                    .containsKeys(
                            "commits acknowledged",
                            "members killed",
                            "members paused",
                            "members that leave",
                            "generations",
                            "simulations with another leader of __consumer_offsets");
        }
    }

    @Test
    @Tag("simulation")
    void aSeedGivesTheSameTraceTwice() {
        for (long seed = 0; seed < 3; seed++) {
            assertThat(traceHash(seed))
                    .as("trace of the second run of seed " + seed)
                    .isEqualTo(traceHash(seed));
        }
    }

    private static long traceHash(long seed) {
        GroupSimulation simulation = new GroupSimulation(seed, new BrokerRules());
        simulation.run();
        return simulation.world().traceHash();
    }
}

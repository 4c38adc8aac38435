package io.embeddedcluster.internal.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: after any faults of the members of a streams group, of leaders and of coordinators, no task is active on two members, no process
 * has a task twice, committed offsets never go back, every record is delivered, and each task gets its active and its standby member.
 *
 * <p>Method: {@value #SEEDS} seeds. Each simulates three brokers and four members in three processes, with the faults of {@link
 * GroupSimulationTest}. {@link StreamsPromises} and {@link GroupPromises} check each response to a member. {@link StreamsMutationTest} shows
 * that broken guarantees are found.
 *
 * <p>Other seeds, or the replay of one: {@code mvn test -pl testkit-core -am -Dsurefire.failIfNoSpecifiedTests=false
 * -Dtest.excludedGroups=soak -Dtest=StreamsSimulationTest -Dstreams.seeds=17-18}.
 */
class StreamsSimulationTest {
    private static final int SEEDS = 1000;

    @Test
    @Tag("seeds")
    void promisesHoldUnderEverySeed() {
        SeedRange seeds = SeedRange.of("streams.seeds", 0, SEEDS);
        Map<String, Long> totals =
                SeededSimulation.runAll(seeds, "streams.seeds", seed -> new StreamsSimulation(seed, new BrokerRules()));

        // If an event never happens in the simulation, the simulation does not test it.
        if (seeds.to() - seeds.from() >= SEEDS) {
            assertThat(totals)
                    .containsKeys(
                            "commits acknowledged",
                            "members killed",
                            "members paused",
                            "members that leave",
                            "standby tasks that became active",
                            "UNKNOWN_MEMBER_ID",
                            "UNRELEASED_INSTANCE_ID",
                            "simulations with another leader of work",
                            "simulations with another leader of __consumer_offsets");
        }
    }

    @Test
    @Tag("simulation")
    void aSeedGivesTheSameTraceTwice() {
        assertThat(traceHash()).isEqualTo(traceHash());
    }

    private static long traceHash() {
        StreamsSimulation simulation = new StreamsSimulation(0, new BrokerRules());
        simulation.run();
        return simulation.world().traceHash();
    }
}

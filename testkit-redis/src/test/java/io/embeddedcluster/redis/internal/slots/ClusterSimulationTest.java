package io.embeddedcluster.redis.internal.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: no order of messages, crashes, splits and commands of users makes two masters own a slot in the same epoch, or keeps the nodes from
 * agreeing afterwards.
 *
 * <p>Method: {@value #SEEDS} seeds. Each one is a cluster in virtual time with three or five masters and two to five replicas. The faults are lost,
 * late and repeated messages, splits in one or both directions, pauses, kills, power losses and slow disks. In a third of the clusters, users
 * also move slots and take over masters. There, only the agreement is checked, because these commands take epochs without votes.
 *
 * <p>Replay of one seed: {@code mvn test -pl testkit-redis -Dtest.excludedGroups=soak -Dtest=ClusterSimulationTest -Dcluster.seeds=17-18}.
 * With {@code -Dtest.excludedGroups=}, 2,000 more seeds run.
 */
class ClusterSimulationTest {

    static final int SEEDS = 40;

    @Test
    @Tag("seeds")
    void nodesAgreeForEverySeed() {
        AtomicLong elections = new AtomicLong();
        AtomicLong events = new AtomicLong();
        SeedRange.of("cluster.seeds", 0, SEEDS).forEachInParallel(seed -> {
            ClusterSimulation simulation = run(seed);
            elections.addAndGet(simulation.electionCount());
            events.addAndGet(simulation.world().eventCount());
        });
        System.out.printf("%s elections, %s events%n", elections, events);
        // A simulation without enough elections would find nothing.
        assertThat(elections.get()).isGreaterThan(events.get() / 10_000);
    }

    @Test
    @Tag("simulation")
    void nodesAgreeForAFewSeeds() {
        new SeedRange(0, SEEDS / 8).forEach(ClusterSimulationTest::run);
    }

    @Test
    @Tag("soak")
    void nodesAgreeForManyMoreSeeds() {
        SeedRange.of("cluster.seeds", SEEDS, SEEDS + 2_000).forEachInParallel(ClusterSimulationTest::run);
    }

    private static ClusterSimulation run(long seed) {
        ClusterSimulation simulation = new ClusterSimulation(seed, new ClusterRules());
        try {
            simulation.run();
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError(
                    "seed " + seed + ": " + failure.getMessage() + " (replay with -Dcluster.seeds=" + seed + "-"
                            + (seed + 1) + ")",
                    failure);
        }
        return simulation;
    }
}

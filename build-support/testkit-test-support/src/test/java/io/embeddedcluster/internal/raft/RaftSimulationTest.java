package io.embeddedcluster.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: no order of messages, losses, crashes and power losses makes voters disagree.
 *
 * <p>Method: {@value #SEEDS} seeds. Each one is a group of three or five voters in virtual time. Half of the groups also have
 * learners, nodes that are not members, and changes of members. The faults are message loss, delay, reordering and duplication,
 * splits, pauses, crashes, power losses that take unsynced data, restarts, snapshots and leadership transfers. After each event
 * the properties of the paper's figure 3 are checked. At the end all faults are removed; then a leader must be elected, and a
 * new entry must be committed and applied everywhere. Each seed runs twice, and both runs must have the same trace.
 *
 * <p>Replay of one seed, with the journal and, if two runs differ, the first different event:
 * {@code mvn test -pl testkit-runtime -Dtest.excludedGroups=soak -Dtest=RaftSimulationTest -Draft.seed=17}.
 * More seeds: {@code -Dtest.excludedGroups= -Draft.seeds=2000-10000}.
 */
class RaftSimulationTest {

    static final int SEEDS = 2_000;

    @Test
    @Tag("seeds")
    void votersAgreeForEverySeed() {
        Long only = Long.getLong("raft.seed");
        if (only != null) {
            replay(only);
            return;
        }
        AtomicLong leaders = new AtomicLong();
        AtomicLong entries = new AtomicLong();
        AtomicLong snapshots = new AtomicLong();
        AtomicLong reconfigurations = new AtomicLong();
        AtomicLong events = new AtomicLong();
        new SeedRange(0, SEEDS).forEachInParallel(seed -> {
            RaftSimulation simulation = runTwice(seed);
            leaders.addAndGet(simulation.leaderCount());
            entries.addAndGet(simulation.committedIndex());
            snapshots.addAndGet(simulation.snapshotsInstalled());
            reconfigurations.addAndGet(simulation.reconfigurations());
            events.addAndGet(simulation.world().eventCount());
        });
        System.out.printf(
                "%s seeds: %s terms with a leader, %s entries, %s snapshots, %s changes of members applied, %s events%n",
                SEEDS, leaders.get(), entries.get(), snapshots.get(), reconfigurations.get(), events.get());
        // A simulation without enough events would find nothing.
        assertThat(leaders.get()).isGreaterThan(3L * SEEDS);
        assertThat(entries.get()).isGreaterThan(50L * SEEDS);
        assertThat(snapshots.get()).isGreaterThan(SEEDS / 10);
        assertThat(reconfigurations.get()).isGreaterThan(2L * SEEDS);
    }

    @Test
    @Tag("simulation")
    void votersAgreeForAFewSeeds() {
        new SeedRange(0, SEEDS / 40).forEach(RaftSimulationTest::runTwice);
    }

    @Test
    @Tag("soak")
    void votersAgreeForManyMoreSeeds() {
        SeedRange.of("raft.seeds", SEEDS, 10_000).forEachInParallel(RaftSimulationTest::run);
    }

    private static RaftSimulation runTwice(long seed) {
        RaftSimulation first = run(seed);
        RaftSimulation second = run(seed);
        assertThat(second.world().traceHash())
                .as("trace of the second run of seed %d; replay with -Draft.seed=%d", seed, seed)
                .isEqualTo(first.world().traceHash());
        return first;
    }

    private static RaftSimulation run(long seed) {
        RaftSimulation simulation = new RaftSimulation(seed, new RaftRules());
        try {
            simulation.run();
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError(
                    "seed " + seed + ": " + failure.getMessage() + " (replay with -Draft.seed=" + seed + ")", failure);
        }
        return simulation;
    }

    private static void replay(long seed) {
        RaftSimulation first = new RaftSimulation(seed, new RaftRules());
        first.world().keepTrace();
        try {
            first.run();
        } finally {
            first.world().journal().entries().forEach(System.out::println);
        }
        RaftSimulation second = new RaftSimulation(seed, new RaftRules());
        second.world().keepTrace();
        second.run();
        List<String> expected = first.world().traceLines();
        List<String> actual = second.world().traceLines();
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            assertThat(actual.get(i)).as("first event that differs").isEqualTo(expected.get(i));
        }
        assertThat(actual).hasSameSizeAs(expected);
    }
}

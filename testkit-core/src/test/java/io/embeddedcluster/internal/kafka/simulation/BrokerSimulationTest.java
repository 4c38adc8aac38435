package io.embeddedcluster.internal.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.fault.Toxic;
import io.embeddedcluster.internal.host.simulated.SeedRange;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: no kill, power loss, disk loss, pause, split or slow link breaks Kafka's guarantees to its clients.
 *
 * <p>Method: {@value #SEEDS} seeds. Each simulates three brokers, three quorum nodes, an admin client, five producers and two consumers in
 * virtual time. Brokers and quorum nodes run the same classes as live ones, and the clients use the wire protocol. {@link Promises} lists
 * the checks. At the end all faults are healed. Then all replicas must get in sync, and clients must make progress, within a limit of
 * virtual time. Some seeds run twice and must give the same trace. {@link BrokerMutationTest} shows that broken guarantees are found.
 *
 * <p>Each defect that this test has found has a test of its own:
 * <ul>
 *   <li>a leader wrote the ISR of a new topic with the name of a deleted one ({@code MetadataTest})
 *   <li>the high watermark of a deleted topic was used for a new one ({@code HighWatermarkCheckpointTest})
 *   <li>truncated records came back after a power loss ({@code PartitionLogTest})
 *   <li>a session that was being closed counted as connected ({@code ClosingSessionTest})
 *   <li>a follower did not get the high watermark after a truncation, or after one of its fetches had overtaken another ({@code FetchSessionsTest})
 * </ul>
 *
 * <p>Replay of one seed: {@code mvn test -pl testkit-core -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest.excludedGroups=soak -Dtest=BrokerSimulationTest -Dbrokers.seed=17}. More
 * seeds: {@code -Dtest.excludedGroups= -Dbrokers.seeds=1000-20000}.
 */
class BrokerSimulationTest {

    static final int SEEDS = 1000;

    @Test
    @Tag("seeds")
    void promisesHoldUnderEverySeed() {
        Long only = Long.getLong("brokers.seed");
        if (only != null) {
            run(only);
            return;
        }
        Map<String, Long> totals = new TreeMap<>();
        new SeedRange(0, SEEDS).forEachInParallel(seed -> {
            Map<String, Long> counts = run(seed).workload().counts();
            synchronized (totals) {
                counts.forEach((what, count) -> totals.merge(what, count, Long::sum));
            }
        });
        System.out.println(SEEDS + " seeds: " + totals);
        // If an event never happens in the simulation, the simulation does not test it.
        assertThat(totals.get("batches acknowledged")).isGreaterThan(20L * SEEDS);
        assertThat(totals)
                .containsKeys(
                        "topics deleted",
                        "unclean elections",
                        "compactions",
                        "deletions of old segments",
                        "wipes",
                        "power losses",
                        "stops of all",
                        "simulations with slow links",
                        "stalls",
                        "controllers deposed",
                        "toxics",
                        "faults of disks",
                        "deaths at a disk",
                        "wrong clocks",
                        "replicas taken away",
                        "replicas given back");
        assertThat(totals)
                .allSatisfy((what, count) ->
                        assertThat(count).as(what).isGreaterThan(what.startsWith(FaultPlan.TOXIC) ? 0 : SEEDS / 10));
        assertThat(totals.keySet().stream().filter(what -> what.startsWith(FaultPlan.TOXIC)))
                .as("kinds of toxics, without the cut, which is a split, and the damage")
                .hasSize(Toxic.class.getPermittedSubclasses().length - 2);
    }

    /** Prints the hash, so that it can be compared between versions of Java. */
    @Test
    @Tag("simulation")
    void aSeedGivesTheSameTraceTwice() {
        StringBuilder hashes = new StringBuilder();
        for (long seed = 0; seed < 10; seed++) {
            long hash = run(seed).world().traceHash();
            assertThat(run(seed).world().traceHash())
                    .as("trace of the second run of seed " + seed)
                    .isEqualTo(hash);
            hashes.append(String.format(Locale.ROOT, " %016x", hash));
        }
        System.out.println("traces of the seeds 0 to 9:" + hashes);
    }

    @Test
    @Tag("soak")
    void promisesHoldUnderManyMoreSeeds() {
        SeedRange.of("brokers.seeds", SEEDS, 20_000).forEachInParallel(BrokerSimulationTest::run);
    }

    private static BrokerSimulation run(long seed) {
        BrokerSimulation simulation = new BrokerSimulation(seed);
        simulation.runOrExplain("-Dbrokers.seed=" + seed);
        return simulation;
    }
}

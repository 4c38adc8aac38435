package io.embeddedcluster.internal.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.zookeeper.replicated.QuorumRules;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: no crash, power loss, pause, split or message loss breaks ZooKeeper's guarantees.
 *
 * <p>Method: {@value #SEEDS} seeds. Each one is an ensemble of three or five servers, some of them observers, with ten clients
 * in virtual time. The clients send all kinds of requests at random: reads, writes, syncs, watches, multis, ACLs, quotas,
 * containers and TTL nodes. One client also changes the members of the ensemble. Clients move to other servers, close their
 * sessions, or let them expire.
 *
 * <p>Each reply is compared with the entries that the servers have applied, and these with a separate model of ZooKeeper:
 * <ul>
 *   <li>Acknowledged writes are not lost, are carried out once, and are in the order of real time.
 *   <li>A read shows the state of one moment, which never goes back. After a sync, reads are fresh.
 *   <li>Watch events come once, in order, and before any reply that shows the change. None is missing, even after a move.
 *   <li>Sessions end only through the log, together with their ephemeral znodes.
 *   <li>Containers and TTL nodes are deleted when their time is over, and not before.
 * </ul>
 *
 * <p>At the end there are no faults, and all clients must be connected and all servers must agree. Every tenth seed runs twice,
 * with the same trace. {@link QuorumMutationTest} shows that these checks find broken guarantees.
 *
 * <p>Replay of one seed: {@code mvn test -pl testkit-core -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest.excludedGroups=soak -Dtest=QuorumSimulationTest
 * -Dquorum.seed=17}. More seeds: {@code -Dtest.excludedGroups= -Dquorum.seeds=500-3000}.
 */
class QuorumSimulationTest {

    static final int SEEDS = 500;

    @Test
    @Tag("seeds")
    void guaranteesHoldForEverySeed() {
        Long only = Long.getLong("quorum.seed");
        if (only != null) {
            run(only);
            return;
        }
        Totals totals = new Totals();
        new SeedRange(0, SEEDS).forEachInParallel(seed -> {
            QuorumSimulation life = run(seed);
            totals.add(life);
            if (seed % 10 == 0) {
                assertThat(run(seed).world().traceHash())
                        .as("trace of the second run of seed " + seed)
                        .isEqualTo(life.world().traceHash());
            }
        });
        System.out.println(SEEDS + " seeds: " + totals.counts);
        // If something never happens in the simulation, the simulation does not test it.
        assertThat(totals.counts.get("writes")).isGreaterThan(500L * SEEDS);
        assertThat(totals.counts.get("reads")).isGreaterThan(300L * SEEDS);
        assertThat(totals.counts)
                .allSatisfy((what, count) -> assertThat(count).as(what).isGreaterThan(SEEDS / 4));
    }

    @Test
    @Tag("simulation")
    void guaranteesHoldForAFewSeeds() {
        new SeedRange(0, SEEDS / 50).forEach(QuorumSimulationTest::run);
    }

    @Test
    @Tag("soak")
    void guaranteesHoldForManyMoreSeeds() {
        SeedRange.of("quorum.seeds", SEEDS, 3_000).forEachInParallel(QuorumSimulationTest::run);
    }

    /** The counts of all events, over all seeds. */
    private static final class Totals {

        private final Map<String, Long> counts = new TreeMap<>();

        private synchronized void add(QuorumSimulation life) {
            ClientTotals totals = life.totals();
            count("writes", totals.writes);
            count("writes that failed", totals.refusals);
            count("multis", totals.multis);
            count("reads", totals.reads);
            count("reads after a sync", totals.syncedReads);
            count("watch events", totals.events);
            count("watch events after a move", totals.replays);
            count("intended moves", totals.moves);
            count("sessions closed", totals.closed);
            count("sessions expired", totals.expired);
            count("requests without an answer", totals.lost);
            count("writes that an ACL forbids", totals.unauthorized);
            count("writes beyond a quota", totals.overQuota);
            count("reconfigurations", totals.reconfigurations);
            count("persistent watches", totals.longWatches);
            count("watches found or removed", totals.foundWatches);
            count("deleted containers and TTL nodes", life.truth().outlivedCount());
        }

        private void count(String what, long times) {
            counts.merge(what, times, Long::sum);
        }
    }

    private static QuorumSimulation run(long seed) {
        QuorumSimulation life = new QuorumSimulation(seed, new QuorumRules(), Map.of());
        try {
            life.run();
        } catch (Throwable problem) {
            throw new AssertionError(
                    "seed " + seed + " (replay with -Dquorum.seed=" + seed + ")\n" + lastLines(life), problem);
        }
        return life;
    }

    private static String lastLines(QuorumSimulation life) {
        return life.world().journal().last(60).stream().map(Object::toString).collect(Collectors.joining("\n"));
    }
}

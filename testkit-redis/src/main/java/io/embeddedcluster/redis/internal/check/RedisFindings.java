package io.embeddedcluster.redis.internal.check;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.history.CauseSearch;
import io.embeddedcluster.internal.history.Excerpt;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Turns the lost writes and the anomalies of {@link RedisChecker} into the findings of a history. A failed test asks for them while its faults are
 * still in force. So this class waits for nothing, and a write without a running master hides no other finding.
 *
 * <p>Threading: one thread.
 */
public final class RedisFindings {

    /**
     * The number of lost writes that {@code history().findings()} lists as problems of a test. The same limit applies
     * separately to other broken guarantees, such as replicas that differ from their master. The list leaves out the
     * rest.
     */
    @Limit("Redis")
    private static final int MAX_OF_A_KIND = 100;

    private static final long MICROS_PER_MILLI = 1_000;
    private static final Set<String> CAUSES = Set.of(
            "became-master",
            "became-replica",
            "master-link-down",
            "aof-truncated",
            "cluster-down",
            "process-ended",
            "key-evicted");

    private final WriteLedger ledger;
    private final Servers servers;
    private final EventJournal journal;
    private final CauseSearch causes;

    /** Prepares one question. */
    public RedisFindings(WriteLedger ledger, Servers servers, EventJournal journal) {
        this.ledger = ledger;
        this.servers = servers;
        this.journal = journal;
        this.causes = new CauseSearch(journal.entries(), CAUSES, Set.of());
    }

    // Reference redis#findings-of-a-history: `two-masters` | two replicas have won the election for the same slot in
    // the same epoch
    // Reference redis#findings-of-a-history: `diverged-replica` | a replica has caught up with its master, but has
    // different data
    /**
     * Returns the findings, the most serious first.
     *
     * @param earlierCounts how many of the first writes of each node do not belong to the history
     */
    public List<Finding> after(Map<NodeName, Long> earlierCounts) {
        // The promises come before the state of the servers. Otherwise a later write would look lost.
        Map<NodeName, List<AcknowledgedWrite>> writes = new TreeMap<>();
        ledger.writes()
                .forEach(ofNode ->
                        writes.put(ofNode.node(), ofNode.after(earlierCounts.getOrDefault(ofNode.node(), 0L))));
        List<ServerView> views = servers.views();
        List<Finding> findings = new ArrayList<>(ofWrites(writes, new LossFinder(ledger, views, servers.lyingDisks())));
        Stream.concat(
                        RedisChecker.doubleElections(ledger).stream(),
                        views.stream().flatMap(this::divergence))
                .limit(MAX_OF_A_KIND)
                .forEach(anomaly -> findings.add(present(anomaly.name(), Finding.Status.BROKEN, anomaly.story())));
        ledger.evictions().forEach(eviction -> findings.add(evictedKey(eviction)));
        findings.sort(Comparator.comparing(Finding::status));
        return findings;
    }

    private List<Finding> ofWrites(Map<NodeName, List<AcknowledgedWrite>> writes, LossFinder finder) {
        List<Map.Entry<AcknowledgedWrite, Loss>> losses = new ArrayList<>();
        List<AcknowledgedWrite> unchecked = new ArrayList<>();
        writes.forEach((node, ofNode) -> ofNode.forEach(write -> {
            if (finder.canCheck(node, write)) {
                finder.find(node, write).ifPresent(loss -> losses.add(Map.entry(write, loss)));
            } else {
                unchecked.add(write);
            }
        }));
        // The newest losses come first, because the older ones may belong to earlier tests of the cluster.
        List<Finding> findings = new ArrayList<>(losses.stream()
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(Loss::isBrokenPromise)
                        .thenComparingLong(Loss::millis)
                        .reversed()))
                .limit(MAX_OF_A_KIND)
                .map(lost -> lostWrite(lost.getKey(), lost.getValue()))
                .toList());
        // Reference redis#findings-of-a-history: `incomplete-history` | the testkit could not check some acknowledged
        // writes, because no running master has their data
        if (!unchecked.isEmpty()) {
            String reason = "no running master has the data of " + unchecked.size()
                    + " acknowledged writes, so they were not checked";
            findings.add(present("incomplete-history", Finding.Status.UNKNOWN, reason));
        }
        return findings;
    }

    // Reference redis#findings-of-a-history: `lost-write` | an acknowledged write is gone, which [Redis often
    // allows](../redis.md#what-survives)
    /** The ledger has whole milliseconds, so the finding lasts until the end of the millisecond. */
    private Finding lostWrite(AcknowledgedWrite write, Loss loss) {
        long endMicros = Math.min(microsOf(loss.millis() + 1), journal.nowMicros());
        return new Finding(
                "lost-write",
                loss.isBrokenPromise() ? Finding.Status.BROKEN : Finding.Status.ALLOWED,
                loss.write().story(),
                Excerpt.of(write.keys().first().toBuffer()),
                "",
                microsOf(write.millis()),
                endMicros,
                causes.of(loss.write().story(), microsOf(write.millis()), endMicros));
    }

    // Reference redis#findings-of-a-history: `evicted-key` | Redis has evicted a key
    private Finding evictedKey(WriteLedger.Eviction eviction) {
        long micros = Math.min(microsOf(eviction.millis() + 1), journal.nowMicros());
        return new Finding(
                "evicted-key",
                Finding.Status.ALLOWED,
                eviction.story(),
                eviction.key(),
                "",
                micros,
                micros,
                causes.of(eviction.story(), microsOf(eviction.millis()), micros));
    }

    private long microsOf(long clusterMillis) {
        return journal.microsAt(clusterMillis * MICROS_PER_MILLI);
    }

    /** A replica that has not caught up is not compared. */
    private Stream<Anomaly> divergence(ServerView server) {
        return server.master().map(master -> new ReplicaComparison(servers, server.node(), master)).stream()
                .filter(ReplicaComparison::compare)
                .flatMap(comparison -> comparison.anomaly().stream());
    }

    /** {@return a finding about the present state of the servers} */
    private Finding present(String name, Finding.Status status, String story) {
        long nowMicros = journal.nowMicros();
        return new Finding(name, status, story, "", "", nowMicros, nowMicros, causes.of(story, 0, nowMicros));
    }
}

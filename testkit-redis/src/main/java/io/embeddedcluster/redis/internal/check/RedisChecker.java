package io.embeddedcluster.redis.internal.check;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.redis.internal.history.AcknowledgedWrite;
import io.embeddedcluster.redis.internal.history.NodeWrites;
import io.embeddedcluster.redis.internal.history.Position;
import io.embeddedcluster.redis.internal.history.WriteLedger;
import io.embeddedcluster.redis.internal.history.WriteLedger.Election;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Checks what Redis servers have promised to their clients. Redis may lose acknowledged writes, so only these losses and states are anomalies:
 *
 * <ul>
 *   <li>{@code lost-write}: a server with {@code appendfsync always} restarted without an acknowledged write, or a replica was promoted without a
 *       write that {@code WAIT} had confirmed on this replica.
 *   <li>{@code two-masters}: two replicas won the same slot in the same epoch.
 *   <li>{@code diverged-replica}: a replica has caught up with its master, but has other data.
 *   <li>{@code defect}: the testkit itself failed.
 * </ul>
 */
public final class RedisChecker {

    /** How many lost writes the summary names. */
    private static final int NAMED_LOSSES = 20;

    private final WriteLedger ledger;
    private final Servers servers;
    /** The lost writes that are in the journal. */
    private final Set<Position> recorded = ConcurrentHashMap.newKeySet();

    /** Makes the checker of a cluster. */
    public RedisChecker(WriteLedger ledger, Servers servers) {
        this.ledger = ledger;
        this.servers = servers;
    }

    /**
     * Returns all acknowledged writes that the present data does not contain.
     *
     * @throws EngineException if no running master has the slot of a write
     */
    public List<LossStory> lostWrites() {
        return losses(remembered(), servers.views()).stream().map(Loss::write).toList();
    }

    /** Leaves the writes that are lost by now out of later results, unless Redis had promised to keep them. */
    public void forgetLosses() {
        Map<NodeName, List<AcknowledgedWrite>> writes = remembered();
        LossFinder finder = new LossFinder(ledger, servers.views(), servers.lyingDisks());
        Set<Position> lost = new HashSet<>();
        writes.forEach((node, ofNode) -> ofNode.stream()
                .filter(write -> finder.canCheck(node, write)
                        && finder.findAny(node, write).isPresent())
                .forEach(write -> lost.add(write.position())));
        ledger.forget(lost);
    }

    /** Reads the promises before the state of the servers. Otherwise a later write would look lost. */
    private Map<NodeName, List<AcknowledgedWrite>> remembered() {
        Map<NodeName, List<AcknowledgedWrite>> writes = new TreeMap<>();
        ledger.writes().forEach(ofNode -> writes.put(ofNode.node(), ofNode.newest()));
        return writes;
    }

    private List<Loss> losses(Map<NodeName, List<AcknowledgedWrite>> writes, List<ServerView> views) {
        LossFinder finder = new LossFinder(ledger, views, servers.lyingDisks());
        List<Loss> losses = new ArrayList<>();
        writes.forEach((node, ofNode) ->
                ofNode.forEach(write -> finder.find(node, write).ifPresent(loss -> {
                    losses.add(loss);
                    if (recorded.add(write.position())) {
                        servers.record(loss.write());
                    }
                })));
        return losses;
    }

    /**
     * Compares the promises with the present data.
     *
     * @throws EngineException if no running master has the slot of a write
     */
    public CheckResult check() {
        Map<NodeName, List<AcknowledgedWrite>> writes = remembered();
        List<ServerView> views = servers.views();
        List<Loss> losses = losses(writes, views);
        List<Anomaly> anomalies = new ArrayList<>();
        servers.defects()
                .forEach(defect -> anomalies.add(new Anomaly("defect", "the testkit itself failed: " + defect)));
        losses.stream()
                .filter(Loss::isBrokenPromise)
                .forEach(loss ->
                        anomalies.add(new Anomaly("lost-write", loss.write().story())));
        anomalies.addAll(doubleElections(ledger));
        List<String> remarks = new ArrayList<>();
        remarks.add(views.size() + " running servers");
        int writeCount = writes.values().stream().mapToInt(List::size).sum();
        remarks.add(writeCount + " acknowledged writes");
        addForgotten(remarks);
        compareReplicas(views, anomalies, remarks);
        addAllowed(losses, remarks);
        return NothingComparedException.unless(
                writeCount > 0 || !ledger.elections().isEmpty(),
                new CheckResult(
                        anomalies.subList(0, Math.min(anomalies.size(), CheckResult.MAX_ANOMALIES)),
                        String.join("; ", remarks)),
                "no server has acknowledged a write (expected: a client that writes to this cluster before the check)");
    }

    private void addForgotten(List<String> remarks) {
        long forgotten =
                ledger.writes().stream().mapToLong(NodeWrites::forgottenCount).sum();
        if (forgotten > 0) {
            remarks.add(forgotten + " older writes were not checked, because the check remembers the last "
                    + NodeWrites.CAPACITY + " writes of a server, or fewer if their keys are long");
        }
    }

    private static void addAllowed(List<Loss> losses, List<String> remarks) {
        List<String> allowed = losses.stream()
                .filter(loss -> !loss.isBrokenPromise())
                .map(loss -> loss.write().story())
                .toList();
        if (!allowed.isEmpty()) {
            remarks.add(allowed.size() + " writes were lost, which Redis allows: "
                    + allowed.stream().limit(NAMED_LOSSES).collect(Collectors.joining("; "))
                    + (allowed.size() > NAMED_LOSSES ? "; lostWrites() lists the others" : ""));
        }
    }

    static List<Anomaly> doubleElections(WriteLedger ledger) {
        List<Anomaly> anomalies = new ArrayList<>();
        Map<Long, Election> byEpoch = new TreeMap<>();
        for (Election election : ledger.elections()) {
            Election other = byEpoch.putIfAbsent(election.epoch(), election);
            if (other != null
                    && !other.winner().equals(election.winner())
                    && other.slots().intersects(election.slots())) {
                BitSet both = (BitSet) other.slots().clone();
                both.and(election.slots());
                anomalies.add(new Anomaly(
                        "two-masters",
                        other.winner() + " and " + election.winner() + " both won " + both.cardinality()
                                + " slots in epoch " + election.epoch() + ", the first is slot " + both.nextSetBit(0)));
            }
        }
        return anomalies;
    }

    private void compareReplicas(List<ServerView> views, List<Anomaly> anomalies, List<String> remarks) {
        for (ServerView server : views) {
            server.master().ifPresent(master -> {
                ReplicaComparison comparison = new ReplicaComparison(servers, server.node(), master);
                if (servers.await(server.node() + " has caught up with " + master, comparison::compare)) {
                    comparison.anomaly().ifPresent(anomalies::add);
                } else {
                    remarks.add(server.node() + " was not compared with its master " + master
                            + ", because it has not caught up");
                }
            });
        }
    }
}

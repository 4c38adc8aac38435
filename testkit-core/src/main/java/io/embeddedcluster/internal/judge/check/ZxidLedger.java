package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.promise.PromiseObserver;
import io.embeddedcluster.internal.judge.promise.TermStarted;
import io.embeddedcluster.internal.judge.promise.ZxidAcknowledged;
import io.embeddedcluster.internal.zookeeper.replicated.Zxid;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the zxids that quorum nodes have acknowledged to clients, and the beginnings of terms. It keeps only the last zxid of each term,
 * because a node that has it also has all earlier ones of this term.
 *
 * <p>Threading: quorum nodes write on their event loops, and a check reads on its own thread.
 */
public final class ZxidLedger implements PromiseObserver {

    private final TreeMap<Long, Long> acknowledged = new TreeMap<>();
    private final TreeMap<Long, SortedSet<Long>> lastZxidsByTerm = new TreeMap<>();

    @Override
    public synchronized void zxidAcknowledged(NodeName node, ZxidAcknowledged event) {
        acknowledged.merge(Zxid.termOf(event.zxid()), event.zxid(), Math::max);
    }

    @Override
    public synchronized void termStarted(NodeName node, TermStarted event) {
        lastZxidsByTerm.computeIfAbsent(event.term(), each -> new TreeSet<>()).add(event.lastZxid());
    }

    /** {@return the last acknowledged zxid of each term} */
    public synchronized List<Long> acknowledged() {
        return List.copyOf(acknowledged.values());
    }

    /** {@return the last zxids before each term; the key is the term. There is only one zxid if all nodes applied every entry} */
    public synchronized Map<Long, List<Long>> termStarts() {
        Map<Long, List<Long>> starts = new TreeMap<>();
        lastZxidsByTerm.forEach((term, zxids) -> starts.put(term, List.copyOf(zxids)));
        return starts;
    }
}

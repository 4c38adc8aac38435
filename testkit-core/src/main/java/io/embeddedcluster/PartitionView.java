package io.embeddedcluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One partition of a topic at one moment.
 *
 * @param partition the number of the partition, from 0
 * @param leader node id of the leader; empty if there is none
 * @param leaderEpoch the leader epoch, which rises with each change of the leader
 * @param isr node ids of the in-sync replicas
 * @param elr node ids of the eligible leader replicas. They left the ISR when it was smaller than min.insync.replicas. If the ISR is empty,
 *     one of them can lead without a loss
 * @param lastKnownElr node id of the last leader if the partition has no leader now. That broker leads again when it is back and no other
 *     replica is eligible
 * @param replicas all replicas, the preferred leader first
 */
public record PartitionView(
        int partition,
        OptionalInt leader,
        int leaderEpoch,
        List<Integer> isr,
        List<Integer> elr,
        List<Integer> lastKnownElr,
        List<ReplicaView> replicas) {

    /** Copies the lists. */
    public PartitionView {
        isr = List.copyOf(isr);
        elr = List.copyOf(elr);
        lastKnownElr = List.copyOf(lastKnownElr);
        replicas = List.copyOf(replicas);
    }

    /** {@return whether every replica runs, is in the ISR, and has all records of the leader} */
    public boolean isFullyInSync() {
        return isInSyncUpTo(leaderEndOffset());
    }

    /** {@return the replica of the leader, if the leader has taken up its role in this leader epoch or a later one} */
    Optional<ReplicaView> livingLeader() {
        return leaderReplica().filter(replica -> replica.leads().orElse(-1) >= leaderEpoch);
    }

    /** {@return the log end offset of the leader; -1 if there is no leader or it does not answer} */
    long leaderEndOffset() {
        return leaderReplica().map(ReplicaView::logEndOffset).orElse(-1L);
    }

    private Optional<ReplicaView> leaderReplica() {
        return replicas.stream()
                .filter(replica -> leader.isPresent() && replica.broker() == leader.getAsInt())
                .findFirst();
    }

    /**
     * Returns whether every replica runs, is in the ISR, has all records before the offset, and has no record that the leader lacks. The brokers
     * answer one after the other. So if the leader's log has grown beyond the offset, a follower may seem to be ahead of it.
     */
    boolean isInSyncUpTo(long offset) {
        long end = leaderEndOffset();
        return end >= 0
                && isr.size() == replicas.size()
                && replicas.stream()
                        .allMatch(replica -> replica.isRunning()
                                && replica.highWatermark() >= offset
                                && (replica.logEndOffset() <= end || end > offset));
    }
}

package io.embeddedcluster.internal.judge.check;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of one quorum node.
 *
 * @param node the node's id
 * @param isLeader whether it leads the ensemble
 * @param isServing whether it serves clients, as the leader or as a follower
 * @param logIndex the index of the last log entry that it has applied; nodes with the same index must have the same content
 * @param zxid the last transaction that it has applied
 * @param digests hashes of its tree after earlier transactions; the key is the zxid
 * @param content the node's data
 */
public record QuorumReplica(
        int node,
        boolean isLeader,
        boolean isServing,
        long logIndex,
        long zxid,
        SortedMap<Long, Long> digests,
        QuorumContent content) {

    public QuorumReplica {
        digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
    }

    String name() {
        return "quorum-" + node;
    }
}

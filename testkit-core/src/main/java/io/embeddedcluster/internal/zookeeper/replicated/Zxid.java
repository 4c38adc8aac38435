package io.embeddedcluster.internal.zookeeper.replicated;

/** The parts of a zxid: the leader's term in the high bits, a counter in the low bits. */
public final class Zxid {

    private static final int COUNTER_BITS = 32;

    private Zxid() {}

    // Reference zookeeper#differences-from-zookeeper: Our servers replicate with the Raft algorithm (with its
    // extensions pre-vote and check-quorum) instead of ZooKeeper's Zab. So a zxid consists of the Raft term and a
    // counter. The term replaces ZooKeeper's epoch.
    /** {@return the term of a zxid; ZooKeeper calls it the epoch} */
    public static long termOf(long zxid) {
        return zxid >>> COUNTER_BITS;
    }

    /** {@return the zxid before the first transaction of a term} */
    public static long startOf(long term) {
        return term << COUNTER_BITS;
    }
}

package io.embeddedcluster.internal.judge.consistency;

import java.util.Locale;

/** The kinds of findings about ZooKeeper clients, the most serious first. The reference copies the first sentence of each. */
public enum QuorumFindingKind {
    /** A reply to a ZooKeeper session has a lower zxid than the session had seen. */
    ZXID_WENT_BACK,
    /** A ZooKeeper client has read a znode or its children without a write that was acknowledged before the read began; always allowed. */
    STALE_READ;

    /** {@return the name that users see, such as {@code stale-read}} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

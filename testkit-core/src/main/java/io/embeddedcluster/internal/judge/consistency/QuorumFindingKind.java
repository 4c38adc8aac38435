package io.embeddedcluster.internal.judge.consistency;

import java.util.Locale;

/** The kinds of findings about ZooKeeper clients, the most serious first. The reference copies the comment of each. */
public enum QuorumFindingKind {
    /**
     * A ZooKeeper server has sent a reply with a lower zxid than the session had already seen, so the client went back in time.
     */
    ZXID_WENT_BACK,
    /**
     * A ZooKeeper client has read an old state of a znode or of its children, although a newer write was acknowledged before the read
     * began. ZooKeeper allows this, so the check still passes.
     */
    STALE_READ;

    /** {@return the name that users see, such as {@code stale-read}} */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

package io.embeddedcluster.internal.kafka.wire;

/** The codes that say what the keys of a FindCoordinator request are. */
public final class CoordinatorType {

    /** The ids of groups. */
    public static final byte GROUP = 0;

    /** Transactional ids. */
    public static final byte TRANSACTION = 1;

    /** Partitions of share groups. */
    public static final byte SHARE = 2;

    private CoordinatorType() {}
}

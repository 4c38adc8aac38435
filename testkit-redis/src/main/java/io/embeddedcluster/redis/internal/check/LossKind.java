package io.embeddedcluster.redis.internal.check;

/** The kind of event that has lost a write. The public {@code LossCause} has the same names, and explains them. */
public enum LossKind {
    CUT_OFF,
    REPLACED,
    NOT_REPLICATED,
    NOT_ON_DISK,
    STARTED_EMPTY,
    SLOT_MOVED
}

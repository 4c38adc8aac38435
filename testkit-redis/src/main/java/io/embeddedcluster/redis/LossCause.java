package io.embeddedcluster.redis;

/** The kind of event that has lost an acknowledged write. */
public enum LossCause {
    /** The master was cut off from the replica that replaced it, but not from the client. */
    CUT_OFF,

    /** The master did not know yet that a replica had replaced it, for example after a pause. */
    REPLACED,

    /** The master that has the key now has not received the write, for example because the old master ended too early. */
    NOT_REPLICATED,

    /** A server came back with the data on its disk, and the write was not among it. */
    NOT_ON_DISK,

    /** A server came back without data, because it has no append-only file or has lost its disk. */
    STARTED_EMPTY,

    /** The slot was given to another node before the key was moved. */
    SLOT_MOVED
}

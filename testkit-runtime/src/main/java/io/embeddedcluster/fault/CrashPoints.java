package io.embeddedcluster.fault;

/**
 * Crashes nodes at a chosen moment, in the middle of their work. Made by {@code faults().on(node).at(event)}. Threading: as {@link ClusterFaults}.
 *
 * <p>The node has done what the event describes, and nothing after it. It neither writes nor sends what would have come next.
 */
public interface CrashPoints extends Triggered<CrashPoints> {

    /** Kills the node at this moment. It stays down until the test starts it. */
    Fault crash();

    /** Cuts the power of the node at this moment. The node also loses all data that it had not synced to its disk. */
    Fault losePower();
}

package io.embeddedcluster.fault;

/**
 * Crashes a node in the middle of its work, at an event that the test has selected. Made by {@code faults().on(node).at(event)}. Threading: as
 * {@link ClusterFaults}.
 *
 * <p>The node has done what the event describes, and nothing after it. It neither writes nor sends what would have come next.
 */
public interface CrashPoints extends Triggered<CrashPoints> {

    /** Kills the node as soon as the selected event happens. It stays down until the test starts it. */
    Fault crash();

    /** Cuts the power of the node as soon as the selected event happens. The node also loses all data that it had not synced to its disk. */
    Fault losePower();
}

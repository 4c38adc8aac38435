package io.embeddedcluster.internal.engine;

/**
 * Controls one node of a cluster, whether the node runs or not.
 *
 * <p>Threading: any thread but an event loop. Calls return when the change is made.
 */
public interface NodeControl {

    /** {@return the node id, which is unique among the nodes of its kind} */
    int id();

    /** {@return the node's name, as in {@code broker-1}} */
    String name();

    /** {@return the address for clients, as {@code host:port}, also while the node is down} */
    String address();

    /** {@return whether the node is up; a paused node is up} */
    boolean isRunning();

    /** {@return whether the node is up, but frozen} */
    boolean isPaused();

    /**
     * Starts the node again, with the same identity, the same address, and the data that is left on its disk.
     *
     * @throws IllegalStateException if the node runs, if the data on its disk does not allow a start, or if the cluster is closed
     */
    void start();

    /**
     * Ends the node as {@code kill -9} does. The data that it wrote to disk is kept, synced or not.
     *
     * @throws IllegalStateException if the node is down
     */
    void kill();

    /**
     * Ends the node as a loss of power does. The data that was not synced to disk is lost.
     *
     * @throws IllegalStateException if the node is down
     */
    void powerLoss();

    /**
     * As {@link #powerLoss}, but no peer gets an answer until the node starts again.
     *
     * @throws IllegalStateException if the node is down
     */
    void vanish();

    /**
     * Stops the node in order: it hands over its leaderships first. If this takes too long, the node ends nevertheless.
     *
     * @throws IllegalStateException if the node is down or paused
     */
    void shutdown();

    /**
     * Freezes the node as SIGSTOP does: its connections stay open, the node does nothing, and time passes.
     *
     * @throws IllegalStateException if the node is down or paused
     */
    void pause();

    /**
     * Lets a paused node go on.
     *
     * @throws IllegalStateException if the node is not paused
     */
    void resume();

    /**
     * Deletes all data on the disk of a stopped node.
     *
     * @throws IllegalStateException if the node runs
     */
    void wipe();
}

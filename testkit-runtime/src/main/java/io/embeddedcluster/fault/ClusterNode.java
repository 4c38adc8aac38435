package io.embeddedcluster.fault;

/**
 * One server of a cluster. A test uses this handle to kill, stop, pause and restart the server. The handle stays valid whatever happens to
 * the server.
 *
 * <p>Threading: any thread. If several threads change the same node, the changes happen one after another. A method returns when the change
 * is made, but the other nodes may notice the change later. If the cluster is closed, each change throws an {@link IllegalStateException}.
 * If the cluster's engine cannot make a change, the method throws an {@link UnsupportedOperationException} that names the missing
 * capability.
 */
public interface ClusterNode extends FaultTarget {

    /** {@return the node id, which is unique among the nodes of its kind} */
    int id();

    /** {@return the address for clients, as {@code host:port}; the node keeps it for its whole life, also while it is down} */
    String address();

    /** {@return whether the node is up; a paused node is up} */
    boolean isRunning();

    /** {@return whether the node is up, but frozen by {@link #pause}} */
    boolean isPaused();

    /**
     * Ends the node as {@code kill -9} does: its memory is lost, and the data that it wrote to disk is kept, synced or not. Its connections
     * are closed after the data that it has sent. A connection is reset if the node has not read all data of the client.
     *
     * @throws IllegalStateException if the node is down
     */
    void kill();

    /**
     * Ends the node as a loss of power does: its memory is lost, all data that was not synced to disk, and all data that a fault
     * holds or delays on its links. Its connections are reset at once; see {@link #vanish} for a machine that sends nothing.
     *
     * @throws IllegalStateException if the node is down
     */
    void powerLoss();

    /**
     * Ends the node as {@link #powerLoss} does, but its machine goes silent: connections stay open, and new connections get no answer. After
     * {@link #start}, an old connection is reset as soon as its client has sent data. So a client that only waits for data waits for ever.
     *
     * @throws IllegalStateException if the node is down
     */
    void vanish();

    /**
     * Stops the node in order: it hands over its leaderships and syncs its disk. If no other node can take over within 10 seconds, the
     * node ends nevertheless.
     *
     * @throws IllegalStateException if the node is down or paused
     */
    void shutdown();

    /**
     * Starts the node again, with the same identity, the same port, and the data that is left on its disk.
     *
     * @throws IllegalStateException if the node runs
     */
    void start();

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

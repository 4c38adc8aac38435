package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * Disturbs the data on the network paths (links) that the test has selected, as with {@code faults().between(one, other)}. A link has one direction.
 *
 * <p>Faults on the same link add up: if any of them holds data back, the data waits, and latencies are summed. Threading: as {@link
 * ClusterFaults}.
 *
 * <p>{@link #reset}, {@link #silence} and {@link #resetSender} break TCP connections. But the testkit's servers
 * exchange some data without a connection, so these faults do not affect it: the Raft messages of the ZooKeeper
 * servers, the cluster bus of Redis, and the lock of an Artemis pair.
 */
public interface LinkFaults {

    /** Injects the network fault that a {@link Toxic} describes, such as {@code Toxic.Slicer}, on the selected network paths. */
    Fault add(Toxic toxic);

    /**
     * Limits a network fault to a random share of the connections, so {@code onSomeConnections(0.5).cut()} cuts about
     * half of them.
     *
     * @param probability the probability that a connection is selected; above 0, at most 1. The cluster's seed decides which connections
     *     are selected.
     */
    LinkFaults onSomeConnections(double probability);

    /**
     * Lets no data pass on the selected network paths until the fault ends. The data waits, as in TCP, and arrives in order when the fault is
     * closed.
     */
    default Fault cut() {
        return add(new Toxic.Cut());
    }

    /**
     * Delays all data by a fixed time, and keeps the data in order.
     *
     * @param latency more than zero
     */
    default Fault latency(Duration latency) {
        return latency(latency, Duration.ZERO);
    }

    /**
     * Delays all data by a time that varies at random by up to the jitter, and keeps the data in order. The cluster's seed decides the times.
     *
     * @param latency the average delay; more than zero
     * @param jitter how far a delay may be from the average; not negative, at most the latency
     */
    default Fault latency(Duration latency, Duration jitter) {
        return add(new Toxic.Latency(latency, jitter));
    }

    /**
     * Limits how many bytes arrive in each second.
     *
     * @param bytesPerSecond not negative; with 0, all data waits until the fault is closed
     */
    default Fault bandwidth(long bytesPerSecond) {
        return add(new Toxic.Bandwidth(bytesPerSecond));
    }

    /**
     * Drops all data, and keeps connections open, so that neither end notices. When the fault is closed, connections that have lost data
     * are closed.
     */
    default Fault blackHole() {
        return add(new Toxic.BlackHole(Duration.ZERO));
    }

    /**
     * Imitates packet loss: some pieces of the data arrive late, because TCP must send them again.
     *
     * @param probability the probability that a piece is lost; above 0, below 1
     */
    default Fault loss(double probability) {
        return add(new Toxic.Loss(probability));
    }

    /**
     * Resets all open connections, no matter which end opened them. New connections can be opened at once.
     *
     * @return the number of connections that were reset
     */
    int reset();

    /**
     * Stops all data on the open connections but does not close them, as if a firewall or NAT had forgotten them.
     * Nothing passes on them in either direction, not even their end. New connections work.
     *
     * <p>The connections never recover, and no TCP keepalive detects that they are dead. After the fault is closed, an
     * end that has sent data gets a reset, and an end that only waits for
     * data learns nothing. The fault fires once for each connection.
     *
     * @throws UnsupportedOperationException if the links are between two nodes that have no open connection. The votes and heartbeats of
     *     the testkit's own nodes travel without a connection
     */
    Fault silence();

    /**
     * Resets the open connections only at the sending end of the selected network path, so the receiving end does not notice it. For the other
     * end, they are {@linkplain #silence silent}.
     *
     * @throws IllegalArgumentException if both directions are selected
     * @throws UnsupportedOperationException if the link is between two nodes that have no open connection
     */
    Fault resetSender();
}

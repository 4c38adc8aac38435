package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * Disturbs the data on the selected links. A link has one direction.
 *
 * <p>Faults on the same link add up: if any of them holds data back, the data waits, and latencies are summed. Threading: as {@link
 * ClusterFaults}.
 */
public interface LinkFaults {

    /** Puts a toxic in force on these links. */
    Fault add(Toxic toxic);

    /**
     * Selects only some of the connections that run over these links.
     *
     * @param probability the probability that a connection is selected; above 0, at most 1. The cluster's seed decides which connections
     *     are selected.
     */
    LinkFaults onSomeConnections(double probability);

    /** Stops all data. The data waits, as in TCP, and arrives in order when the fault is closed. */
    default Fault cut() {
        return add(new Toxic.Cut());
    }

    /**
     * Delays all data by the same time, so that it arrives in order.
     *
     * @param latency more than zero
     */
    default Fault latency(Duration latency) {
        return latency(latency, Duration.ZERO);
    }

    /**
     * Delays all data, each piece by a different time, and keeps the order. The cluster's seed decides the times.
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
     * Loses some pieces of the data, which TCP then sends again.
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
     * Silences the open connections, as a firewall or NAT does that has forgotten them. Nothing passes on them in either direction, not
     * even their end. New connections work.
     *
     * <p>The connections never recover. After the fault is closed, an end that has sent data gets a reset, and an end that only waits for
     * data learns nothing. The fault fires once for each connection.
     *
     * @throws UnsupportedOperationException if the links are between two nodes that have no open connection. The votes and heartbeats of
     *     the testkit's own nodes travel without a connection
     */
    Fault silence();

    /**
     * Resets the open connections only at the end that sends over this link. For the other end, they are {@linkplain #silence silent}.
     *
     * @throws IllegalArgumentException if both directions are selected
     * @throws UnsupportedOperationException if the link is between two nodes that have no open connection
     */
    Fault resetSender();
}

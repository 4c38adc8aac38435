package io.embeddedcluster.world;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Waits for a condition, with a deadline in real time. Each wait throws a {@link ClusterStateException} if the condition does not become true
 * in time, if the cluster is closed, or if the thread is interrupted. The message names the condition, and shows the state of the nodes.
 *
 * <p>Only the testkit implements this interface. Immutable. Threading: any thread.
 */
public interface Await {

    /**
     * Returns the same conditions with another deadline.
     *
     * @param timeout more than zero, at most a hundred years; 30 seconds by default
     */
    Await atMost(Duration timeout);

    /** Waits until all nodes run, serve clients and have copied all data. */
    void isRecovered();

    /**
     * Waits until the faults are over, the clients are back, and the application makes no more progress.
     * The application must have made no write, got no message and had no effect for 6 seconds, or for 11 seconds with RabbitMQ or JMS.
     * Work that still goes on 10 seconds after this call and after the last fault counts as a heartbeat.
     * The wait of a cluster sees only this cluster, and the wait of a world sees all clusters and links.
     *
     * <p>A long fault, such as {@code long-outage}, outlasts the default deadline. Give the wait more time with
     * {@link #atMost}.
     */
    void isAtRest();

    /**
     * Waits for any condition. The calling thread evaluates it every millisecond. In a worker of an exploration, it does so after each journal entry
     * and each effect, and at least every 250 ms.
     *
     * @param what the condition in words, for example {@code "all orders are shipped"}
     */
    void until(String what, BooleanSupplier condition);
}

package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * Changes the wall clock of one node, which the node uses to set timestamps and to compute the age of records. Made by
 * {@link ClusterFaults#clock}. Timeouts, such as those of sessions, use another clock, which no fault changes.
 * Threading: as {@link ClusterFaults}.
 */
public interface ClockFaults {

    /**
     * Sets the clock ahead at once. It is right again when the fault is closed.
     *
     * @param time how far; more than zero
     */
    Fault ahead(Duration time);

    /**
     * Sets the clock back at once. It is right again when the fault is closed.
     *
     * @param time how far; more than zero
     */
    Fault behind(Duration time);

    /**
     * Makes the clock run too fast or too slowly, so that its error grows.
     *
     * @param speed how many seconds the clock advances in each real second; not negative, and not 1. With 0, the clock stands still.
     */
    Fault drifts(double speed);

    /**
     * Makes the clock jump ahead by {@code time} and back again, once in each {@code period}. It is ahead for half of
     * the period.
     *
     * @param time how far the clock jumps; more than zero
     * @param period the time from one jump ahead to the next; more than zero
     */
    Fault jumps(Duration time, Duration period);
}

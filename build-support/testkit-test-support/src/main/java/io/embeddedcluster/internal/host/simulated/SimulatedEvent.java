package io.embeddedcluster.internal.host.simulated;

import io.embeddedcluster.internal.host.Timers.Timer;
import org.jspecify.annotations.Nullable;

/** An event that is scheduled for a point in virtual time. Events of the same time happen in the order in which they were scheduled. */
final class SimulatedEvent implements Comparable<SimulatedEvent>, Timer {

    private final long nanos;
    private final long sequence;
    private final String kind;
    private final @Nullable SimulatedHost host;
    private final long detail;
    private final Runnable action;
    private boolean isCancelled;

    /**
     * Schedules an event.
     *
     * @param host the node whose event this is, in its present run; null if the event belongs to no node
     * @param detail distinguishes events of the same kind in the trace
     */
    SimulatedEvent(long nanos, long sequence, String kind, @Nullable SimulatedHost host, long detail, Runnable action) {
        this.nanos = nanos;
        this.sequence = sequence;
        this.kind = kind;
        this.host = host;
        this.detail = detail;
        this.action = action;
    }

    long nanos() {
        return nanos;
    }

    String kind() {
        return kind;
    }

    @Nullable
    SimulatedHost host() {
        return host;
    }

    long detail() {
        return detail;
    }

    Runnable action() {
        return action;
    }

    @Override
    public void cancel() {
        isCancelled = true;
    }

    boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public int compareTo(SimulatedEvent other) {
        int byTime = Long.compare(nanos, other.nanos);
        return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }

    // Sequence numbers are unique, so two different events are never equal.
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(sequence);
    }
}

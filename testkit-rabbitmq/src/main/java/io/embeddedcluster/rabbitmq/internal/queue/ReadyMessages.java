package io.embeddedcluster.rabbitmq.internal.queue;

import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that wait for a consumer, in the order of their queue. */
abstract sealed class ReadyMessages permits ClassicOrder, QuorumOrder {

    private int count;
    private long bodyBytes;

    /** Until this time on the wall clock, the queue does not see that its head has expired. */
    private long blindUntilMillis;

    final int count() {
        return count;
    }

    final long bodyBytes() {
        return bodyBytes;
    }

    /** Adds a message behind the others of its priority. */
    final void add(Stored stored) {
        laneOf(stored).addLast(counted(stored, 1));
    }

    /** Adds a message before the others of its priority, as only a planted bug does. */
    final void addFirst(Stored stored) {
        laneOf(stored).addFirst(counted(stored, 1));
    }

    /** Adds a message that a consumer has given back. */
    final void giveBack(Stored stored) {
        watchHead();
        putBack(counted(stored, 1));
    }

    /** {@return the next message for a consumer} The queue must not be empty. */
    final Stored take() {
        watchHead();
        return counted(removeNext(), -1);
    }

    // Reference rabbitmq#times-and-behaviour: message B has a TTL, and overtakes message A at the head of a classic
    // queue, for example by priority | B expires late: when A's TTL ends, when a message leaves or re-enters the queue,
    // or when an earlier message's leftover timer fires | B expires late in the same way, except that no leftover timer
    // fires
    /**
     * Adds a new message to a classic queue. RabbitMQ sets no timer for a message that overtakes the head, and keeps the timer of the
     * old head.
     */
    final void addWithoutTimer(Stored stored, long nowMillis) {
        if (count > 0 && blindUntilMillis <= nowMillis) {
            blindUntilMillis = expiryMillis();
        }
        add(stored);
    }

    /** Lets the present head expire on time. */
    final void watchHead() {
        blindUntilMillis = 0;
    }

    // Reference rabbitmq#behaviour-under-faults: expiry | a message expires only at the head of its queue
    // Reference rabbitmq#differences-from-rabbitmq-43: a message of a quorum queue expires | when it is the first
    // message of its priority | only when it is the first message of the whole queue
    /** {@return when the queue gives its head up, on the wall clock; {@link Long#MAX_VALUE} for never} */
    final long expiryMillis() {
        Stored head = next();
        return head == null ? Long.MAX_VALUE : Math.max(head.expiresAtMillis(), blindUntilMillis);
    }

    private Stored counted(Stored stored, int sign) {
        count += sign;
        bodyBytes += (long) sign * stored.message().bodyBytes();
        return stored;
    }

    /** A purge has taken all messages. */
    void purged() {}

    abstract Deque<Stored> laneOf(Stored stored);

    abstract void putBack(Stored stored);

    /** {@return the message that {@link #take} would return; null if the queue is empty} */
    abstract @Nullable Stored next();

    abstract Stored removeNext();

    /** {@return all messages, in the order in which consumers would get them} */
    abstract List<Stored> all();
}

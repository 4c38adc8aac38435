package io.embeddedcluster.rabbitmq.internal.queue;

import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that wait for a consumer, in the order of their queue. */
abstract sealed class ReadyMessages permits ClassicOrder, QuorumOrder {

    private int count;
    private long bodyBytes;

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
        putBack(counted(stored, 1));
    }

    /** {@return the next message for a consumer} The queue must not be empty. */
    final Stored take() {
        return counted(removeNext(), -1);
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

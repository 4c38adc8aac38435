package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order of a quorum queue: first the messages that have come back, in the order of their return. Then two messages of high priority follow
 * each other for each normal message.
 *
 * @spec https://www.rabbitmq.com/docs/4.2/quorum-queues#priorities Priorities of quorum queues
 */
final class QuorumOrder extends ReadyMessages {

    private static final int MOST_NORMAL_PRIORITY = 4;
    private static final int TURN_OF_NORMAL = 2;

    private final Deque<Stored> returned = new ArrayDeque<>();
    private final Deque<Stored> high = new ArrayDeque<>();
    private final Deque<Stored> normal = new ArrayDeque<>();

    /** Goes round with each message that leaves for the first time, whatever its priority. */
    private int turn;

    @Override
    Deque<Stored> laneOf(Stored stored) {
        // A message that goes back to the tail loses its priority.
        return stored.message().priority() > MOST_NORMAL_PRIORITY && stored.returnCount() == 0 ? high : normal;
    }

    @Override
    void putBack(Stored stored) {
        returned.addLast(stored);
    }

    /** A normal message never overtakes an older message of high priority. */
    private Deque<Stored> nextLane() {
        if (!returned.isEmpty()) {
            return returned;
        }
        if (high.isEmpty() || normal.isEmpty()) {
            return high.isEmpty() ? normal : high;
        }
        return turn >= TURN_OF_NORMAL
                        && normal.getFirst().position() < high.getFirst().position()
                ? normal
                : high;
    }

    @Override
    @Nullable
    Stored next() {
        return nextLane().peekFirst();
    }

    @Override
    Stored removeNext() {
        Deque<Stored> lane = nextLane();
        if (returned.isEmpty()) {
            turn = turn >= TURN_OF_NORMAL ? 0 : turn + 1;
        }
        return lane.removeFirst();
    }

    @Override
    void purged() {
        turn = 0;
    }

    @Override
    List<Stored> all() {
        QuorumOrder copy = new QuorumOrder();
        copy.returned.addAll(returned);
        copy.high.addAll(high);
        copy.normal.addAll(normal);
        copy.turn = turn;
        List<Stored> all = new ArrayList<>();
        while (copy.next() != null) {
            all.add(copy.removeNext());
        }
        return all;
    }

    void write(FieldWriter out) {
        out.list(returned, Stored::write)
                .list(high, Stored::write)
                .list(normal, Stored::write)
                .int32(turn);
    }

    static QuorumOrder read(FieldReader in) {
        QuorumOrder order = new QuorumOrder();
        in.list(Stored::read).forEach(order::giveBack);
        in.list(Stored::read).forEach(order::add);
        in.list(Stored::read).forEach(order::add);
        order.turn = in.int32();
        return order;
    }
}

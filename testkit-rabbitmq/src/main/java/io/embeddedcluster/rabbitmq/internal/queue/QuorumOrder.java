package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The order of a quorum queue: first the messages that have come back, in the order of their return. The other messages follow the release:
 *
 * <ul>
 *   <li>3.13 has no priorities.
 *   <li>In 4.2, two messages of high priority follow each other for each normal message.
 *   <li>4.3 has 32 strict priorities.
 * </ul>
 *
 * @spec https://www.rabbitmq.com/docs/quorum-queues#priorities Priorities of quorum queues
 */
final class QuorumOrder extends ReadyMessages {

    private static final int NORMAL_PRIORITY = 4;
    private static final int MOST_PRIORITY = 31;
    private static final int TURN_OF_NORMAL = 2;

    private final RabbitRelease release;
    private final Deque<Stored> returned = new ArrayDeque<>();

    /** By priority. No lane is empty. */
    private final NavigableMap<Integer, Deque<Stored>> lanes = new TreeMap<>();

    /** Goes round with each message that leaves for the first time, whatever its priority. */
    private int turn;

    QuorumOrder(RabbitRelease release) {
        this.release = release;
    }

    // Reference rabbitmq#releases: priorities of a quorum queue | none | normal and high | 32 levels, in strict order
    @Override
    Deque<Stored> laneOf(Stored stored) {
        // A message that goes back to the tail loses its priority.
        int given = stored.returnCount() == 0 ? stored.message().priority(NORMAL_PRIORITY) : NORMAL_PRIORITY;
        int priority = switch (release) {
            case V3_13 -> NORMAL_PRIORITY;
            case V4_2 -> given > NORMAL_PRIORITY ? MOST_PRIORITY : NORMAL_PRIORITY;
            case V4_3 -> Math.min(given, MOST_PRIORITY);
        };
        return lanes.computeIfAbsent(priority, key -> new ArrayDeque<>());
    }

    @Override
    void putBack(Stored stored) {
        returned.addLast(stored);
    }

    /** A normal message never overtakes an older message of high priority. */
    private Deque<Stored> nextLane() {
        if (!returned.isEmpty() || lanes.isEmpty()) {
            return returned;
        }
        Deque<Stored> high = lanes.lastEntry().getValue();
        Deque<Stored> normal = lanes.firstEntry().getValue();
        return release == RabbitRelease.V4_2
                        && turn >= TURN_OF_NORMAL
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
        Stored first = lane.removeFirst();
        if (lane.isEmpty()) {
            lanes.values().removeIf(Deque::isEmpty);
        }
        return first;
    }

    @Override
    void purged() {
        turn = 0;
    }

    private List<Stored> fresh() {
        return lanes.values().stream().flatMap(Deque::stream).toList();
    }

    @Override
    List<Stored> all() {
        QuorumOrder copy = new QuorumOrder(release);
        copy.returned.addAll(returned);
        fresh().forEach(copy::add);
        copy.turn = turn;
        List<Stored> all = new ArrayList<>();
        while (copy.next() != null) {
            all.add(copy.removeNext());
        }
        return all;
    }

    void write(FieldWriter out) {
        out.list(returned, Stored::write).list(fresh(), Stored::write).int32(turn);
    }

    static QuorumOrder read(RabbitRelease release, FieldReader in) {
        QuorumOrder order = new QuorumOrder(release);
        in.list(Stored::read).forEach(order::giveBack);
        in.list(Stored::read).forEach(order::add);
        order.turn = in.int32();
        return order;
    }
}

package io.embeddedcluster.rabbitmq.internal.replica;

import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.Peers;
import io.embeddedcluster.rabbitmq.internal.queue.Stored;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends the changes of a classic queue to its {@link Mirrors}, and keeps the list of the mirrors in the topology as the policy wants it.
 *
 * <p>A confirm waits for each mirror of this list. So a node that is cut off confirms nothing, because it cannot shorten the list.
 */
final class MirrorFeed {

    /** The kinds of messages to a mirror. */
    enum Kind {
        /** Has all messages of the queue. */
        BEGIN,
        STORED,
        REMOVED,
        /** Asks for an answer when the mirror has all earlier changes. */
        BARRIER,
        SHUTDOWN
    }

    private record Barrier(long number, Runnable step) {}

    private final NodeParts node;
    private final long queueId;
    private final Supplier<List<Stored>> messages;

    /** For each mirror that gets the changes, the last barrier that it has answered. */
    private final Map<Integer, Long> answered = new TreeMap<>();

    private final Deque<Barrier> barriers = new ArrayDeque<>();
    private long lastNumber;
    private long askedMoveCount;

    MirrorFeed(NodeParts node, long queueId, Supplier<List<Stored>> messages) {
        this.node = node;
        this.queueId = queueId;
        this.messages = messages;
    }

    private Optional<QueueDefinition> queue() {
        return node.topology().queue(queueId);
    }

    private List<Integer> listed() {
        return queue().map(QueueDefinition::mirrors).orElse(List.of());
    }

    private List<Integer> wanted(QueueDefinition queue) {
        return node.topology()
                .mirrorPolicy(queue)
                .mirrors(node.self(), queue.mirrors(), node.peers().running());
    }

    boolean hasMirrors() {
        return !listed().isEmpty();
    }

    /** {@return whether all wanted mirrors follow} */
    boolean isComplete() {
        return queue().map(this::wanted).orElse(List.of()).equals(listed())
                && listed().stream().allMatch(mirror -> answered.getOrDefault(mirror, 0L) > 0);
    }

    /** Follows a change of the policy, of the list, or of the running nodes. */
    void adjust() {
        QueueDefinition queue =
                queue().filter(present -> present.home() == node.self()).orElse(null);
        if (queue == null || queue.release() != RabbitRelease.V3_13) {
            return;
        }
        List<Integer> wanted = wanted(queue);
        if (!wanted.equals(queue.mirrors()) && askedMoveCount <= queue.moveCount()) {
            askedMoveCount = queue.moveCount() + 1;
            node.metadata().submit(new Change.MoveQueue(queue.movedTo(queue.members(), wanted)), () -> {});
        }
        answered.keySet()
                .removeIf(mirror ->
                        !queue.mirrors().contains(mirror) || !node.peers().isUp(mirror));
        for (int mirror : queue.mirrors()) {
            if (node.peers().isUp(mirror) && answered.putIfAbsent(mirror, 0L) == null) {
                boolean syncs = node.topology().mirrorPolicy(queue).syncsAutomatically();
                send(
                        mirror,
                        Kind.BEGIN,
                        out -> out.int64(queue.moveCount()).flag(syncs).list(messages.get(), Stored::write));
                send(mirror, Kind.BARRIER, out -> out.int64(++lastNumber));
            }
        }
        pass();
    }

    private void send(int mirror, Kind kind, Consumer<FieldWriter> fields) {
        node.peers()
                .send(
                        mirror,
                        Peers.Subject.MIRROR,
                        out -> fields.accept(out.int64(queueId).constant(kind)));
    }

    void sendToAll(Kind kind, Consumer<FieldWriter> fields) {
        answered.keySet().forEach(mirror -> send(mirror, kind, fields));
    }

    // Reference rabbitmq#differences-from-rabbitmq-313: with `pause_minority`, a node that is cut off from the majority
    // (or from the only other node) | closes the connections of its clients | keeps the connections, but confirms
    // nothing for a mirrored queue
    /** Runs a step when all mirrors have the changes so far. */
    void whenMirrored(Runnable step) {
        long number = ++lastNumber;
        barriers.addLast(new Barrier(number, step));
        sendToAll(Kind.BARRIER, out -> out.int64(number));
        pass();
    }

    void answered(int mirror, long number) {
        answered.replace(mirror, number);
        pass();
    }

    private void pass() {
        if (queue().filter(present -> present.home() != node.self()).isPresent()) {
            return;
        }
        long safeNumber = listed().stream()
                .mapToLong(mirror -> answered.getOrDefault(mirror, 0L))
                .min()
                .orElse(lastNumber);
        while (!barriers.isEmpty() && barriers.getFirst().number() <= safeNumber) {
            barriers.removeFirst().step().run();
        }
    }
}

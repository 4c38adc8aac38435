package io.embeddedcluster.rabbitmq.internal.replica;

import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.Peers;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.queue.Stored;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * This node's copies of the classic queues of other nodes. A copy lives in memory, and a new copy begins empty unless the policy synchronises it.
 * If the node of a queue is down, the oldest running mirror takes the queue over with the messages that it has.
 *
 * @spec https://www.rabbitmq.com/docs/3.13/ha#unsynchronised-mirrors Unsynchronised mirrors
 */
final class Mirrors {

    /** The messages of a mirror, oldest first, and whether the mirror lacks no message of its queue. */
    record Inheritance(List<Stored> messages, boolean isSynchronised) {}

    private static final class Copy {
        private final int home;
        private final long moveCount;
        private final NavigableMap<Long, Stored> byPosition = new TreeMap<>();
        private long heapBytes;

        /** How many messages of the queue this copy lacks. */
        private int missingCount;

        private boolean hasShutDown;

        Copy(int home, long moveCount) {
            this.home = home;
            this.moveCount = moveCount;
        }

        void add(Stored stored) {
            byPosition.put(stored.position(), stored);
            heapBytes += QueueState.heapBytes(stored.message());
        }

        void remove(long position) {
            Stored stored = byPosition.remove(position);
            if (stored == null) {
                missingCount--;
            } else {
                heapBytes -= QueueState.heapBytes(stored.message());
            }
        }

        boolean has(Stored stored) {
            Stored own = byPosition.get(stored.position());
            return own != null && own.message().id() == stored.message().id();
        }
    }

    private final NodeParts node;
    private final Map<Long, Copy> copies = new TreeMap<>();

    /** For each queue, the last move that this node has asked for. */
    private final Map<Long, Long> askedMoveCounts = new TreeMap<>();

    Mirrors(NodeParts node) {
        this.node = node;
        node.peers().on(Peers.Subject.MIRROR, (sender, in) -> receive(sender, in.int64(), in));
    }

    private void receive(int sender, long queueId, FieldReader in) {
        MirrorFeed.Kind kind = in.constant(MirrorFeed.Kind.class);
        Copy copy = copies.get(queueId);
        if (kind == MirrorFeed.Kind.BEGIN) {
            begin(queueId, new Copy(sender, in.int64()), in);
        } else if (copy != null && copy.home == sender) {
            switch (kind) {
                case STORED -> copy.add(Stored.read(in));
                case REMOVED -> copy.remove(in.int64());
                case BARRIER ->
                    node.peers()
                            .send(
                                    sender,
                                    Peers.Subject.MIRROR_ANSWER,
                                    out -> out.int64(queueId).int64(in.int64()));
                default -> copy.hasShutDown = true;
            }
        }
    }

    /** A mirror keeps the messages that it has from an earlier node of the queue. */
    private void begin(long queueId, Copy copy, FieldReader in) {
        Copy old = copies.getOrDefault(queueId, new Copy(0, 0));
        boolean isFromEarlierHome = node.topology()
                .queue(queueId)
                .filter(queue -> queue.moveCount() > copy.moveCount && queue.home() != copy.home)
                .isPresent();
        if (old.moveCount > copy.moveCount || isFromEarlierHome) {
            return;
        }
        boolean syncs = in.flag();
        for (Stored stored : in.list(Stored::read)) {
            if (syncs || old.has(stored)) {
                copy.add(stored);
            } else {
                copy.missingCount++;
            }
        }
        copies.put(queueId, copy);
    }

    // Reference rabbitmq#differences-from-rabbitmq-313: with the default config, the smaller side of a network split |
    // still declares queues, starts nodes and promotes mirrors, so a split can lose confirmed messages | cannot declare
    // queues, start nodes or promote mirrors. Our nodes cannot imitate RabbitMQ's loss of messages, so they refuse
    // mirrored queues unless you set `cluster_partition_handling=pause_minority`
    /** Drops a copy that is no longer wanted, and asks for the queue if its node is down. */
    void adjust(QueueDefinition queue) {
        if (!queue.mirrors().contains(node.self())) {
            copies.computeIfPresent(queue.id(), (id, copy) -> copy.moveCount > queue.moveCount() ? copy : null);
            return;
        }
        List<Integer> running =
                queue.mirrors().stream().filter(node.peers()::isUp).toList();
        if (node.peers().isUp(queue.home())
                || running.get(0) != node.self()
                || askedMoveCounts.getOrDefault(queue.id(), 0L) > queue.moveCount()) {
            return;
        }
        Copy copy = copies.get(queue.id());
        boolean takesOver = copy != null
                && (copy.missingCount == 0
                        || node.topology().mirrorPolicy(queue).promotesUnsynced(copy.hasShutDown));
        QueueDefinition moved =
                queue.movedTo(takesOver ? List.of(node.self()) : queue.members(), running.subList(1, running.size()));
        askedMoveCounts.put(queue.id(), moved.moveCount());
        node.metadata().submit(new Change.MoveQueue(moved), () -> {});
    }

    /** {@return the content of a copy} The node has the copy no longer. */
    Optional<Inheritance> take(long queueId) {
        askedMoveCounts.remove(queueId);
        return Optional.ofNullable(copies.remove(queueId))
                .map(copy -> new Inheritance(List.copyOf(copy.byPosition.values()), copy.missingCount == 0));
    }

    long heapBytes() {
        return copies.values().stream().mapToLong(copy -> copy.heapBytes).sum();
    }
}

package io.embeddedcluster.rabbitmq.internal.replica;

import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.Peers;
import io.embeddedcluster.rabbitmq.internal.link.QueueLinks;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts and stops the queues of this node as the topology says, and gives them their batches. */
public final class HostedQueues {

    /** How often a node repeats what may have been lost. */
    public static final Duration TICK = Duration.ofMillis(250);

    private static final int GROWTH_BYTES = 256 << 10;

    private final NodeParts node;
    private final QueueLinks links;
    private final Map<Long, HostedQueue> hosted = new LinkedHashMap<>();
    private long newBytes;

    /**
     * Begins without queues.
     *
     * @param whenGrown runs after some large batches, because a fast publisher can fill a small heap between two ticks
     */
    public HostedQueues(NodeParts node, QueueLinks links, Runnable whenGrown) {
        this.node = node;
        this.links = links;
        node.peers().on(Peers.Subject.BATCH, (sender, in) -> {
            Optional<HostedQueue> queue = get(in.int64());
            ByteBuffer batch = in.rest();
            newBytes += batch.remaining();
            queue.ifPresent(present -> present.receive(batch));
            if (newBytes >= GROWTH_BYTES) {
                newBytes = 0;
                whenGrown.run();
            }
        });
        node.peers().listen((peer, isUp) -> all().forEach(queue -> queue.peerChanged(peer, isUp)));
    }

    /** Starts the queues after a start of the node, and deletes the files of the queues that are gone. */
    public void start() {
        follow();
        node.raft().deleteOthers();
        for (String file : node.host().disk().list(QueueFile.FOLDER)) {
            if (!hosted.containsKey(Long.valueOf(file.substring(QueueFile.FOLDER.length())))) {
                node.host().disk().delete(file);
            }
        }
    }

    /** Follows the changes of the topology since the last call. */
    public void follow() {
        for (long id : node.topology().takeChangedQueueIds()) {
            node.topology().queue(id).ifPresentOrElse(this::addOrUpdate, () -> remove(id));
        }
    }

    private void addOrUpdate(QueueDefinition queue) {
        if (hosted.containsKey(queue.id())) {
            get(queue.id()).ifPresent(HostedQueue::policyChanged);
        } else if (queue.members().contains(node.self())) {
            HostedQueue added =
                    queue.isQuorum() ? new QuorumMember(node, links, queue) : new ClassicQueue(node, links, queue);
            hosted.put(queue.id(), added);
            added.start();
        }
    }

    private void remove(long id) {

        node.watcher().deleted(id);
        Optional.ofNullable(hosted.remove(id)).ifPresent(queue -> {
            node.host()
                    .journal()
                    .record("queue-deleted", "queue=" + queue.definition.name().label());
            queue.delete();
        });
        links.queueDeleted(id);
    }

    /** {@return a queue, if this node is one of its members} */
    public Optional<HostedQueue> get(long id) {
        return Optional.ofNullable(hosted.get(id));
    }

    /** {@return the queues of which this node is a member} */
    public List<HostedQueue> all() {
        return List.copyOf(hosted.values());
    }

    /** Repeats what may have been lost. */
    public void tick() {
        all().forEach(HostedQueue::tick);
    }

    /** Writes the files of all classic queues, which serve no more. */
    public void shutdown() {
        all().forEach(HostedQueue::shutdown);
    }
}

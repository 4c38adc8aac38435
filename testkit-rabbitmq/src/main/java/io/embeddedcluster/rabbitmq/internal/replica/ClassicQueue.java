package io.embeddedcluster.rabbitmq.internal.replica;

import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.message.Removal;
import io.embeddedcluster.rabbitmq.internal.queue.Batch;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.queue.Stored;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A queue that lives on one node, and may have {@link Mirrors} on other nodes. A durable queue writes its persistent messages to a file.
 *
 * @spec https://www.rabbitmq.com/docs/classic-queues Classic queues
 */
final class ClassicQueue extends HostedQueue {

    private final QueueState state;
    private final QueueFile file;
    private final MirrorFeed feed;

    /** The messages of this node's mirror, if the queue has just moved here. */
    private Optional<Mirrors.Inheritance> inherited;

    private boolean isRunning;
    private boolean hasEnded;

    ClassicQueue(
            NodeParts node,
            DeadLetters deadLetters,
            QueueDefinition definition,
            Optional<Mirrors.Inheritance> inherited) {
        super(node, deadLetters, definition);
        this.state = new QueueState(definition, this, node.ids().next());
        this.inherited = inherited;
        this.feed = new MirrorFeed(node, definition.id(), state::messages);
        this.file = new QueueFile(
                node,
                QueueFile.FOLDER + definition.id(),
                () -> state.messages().stream().filter(this::isKept).toList());
    }

    private boolean isKept(Stored stored) {
        return definition.isDurable() && stored.message().isPersistent();
    }

    @Override
    public QueueState state() {
        return state;
    }

    @Override
    public boolean leads() {
        return isRunning;
    }

    @Override
    public long term() {
        return definition.moveCount();
    }

    @Override
    public boolean isReplicated() {
        return isRunning && feed.isComplete();
    }

    @Override
    void start() {
        if (inherited.isPresent()) {
            takeOver(inherited.get());
            inherited = Optional.empty();
            return;
        }
        // Reference rabbitmq#behaviour-under-faults: a classic queue after a crash | all messages have the flag
        // `redelivered`
        file.recover(state::recover, () -> {
            node.watcher().recovered(definition, state.messageIds());
            serve();
        });
    }

    // Reference rabbitmq#mirrored-queues: If the node of a mirrored queue dies, the oldest mirror takes over, marks all
    // messages as `redelivered`, and keeps the consumers.
    /** A mirror does not know which messages a consumer has had, so it marks them all. */
    private void takeOver(Mirrors.Inheritance inheritance) {
        List<Stored> messages = inheritance.messages();
        messages.forEach(stored -> state.recover(stored.returned()));
        state.messages().stream().filter(this::isKept).forEach(file::add);
        node.watcher().moved(definition, state.messageIds(), inheritance.isSynchronised());
        node.host()
                .journal()
                .record("mirror-promoted", "queue=" + definition.name().label() + " messages=" + messages.size());
        file.sync(this::serve);
    }

    private void serve() {
        isRunning = !hasEnded;
        adjustMirrors();
        leadershipChanged();
    }

    void adjustMirrors() {
        if (isRunning) {
            feed.adjust();
        }
    }

    void mirrorAnswered(int mirror, long number) {
        feed.answered(mirror, number);
    }

    @Override
    boolean submit(ByteBuffer batch) {
        apply(node.host().clock().wallMillis(), Batch.read(new FieldReader(FieldWriter.copyOf(batch))));
        return true;
    }

    @Override
    public Stored stored(Stored stored) {
        feed.sendToAll(MirrorFeed.Kind.STORED, stored::write);
        return super.stored(isKept(stored) ? file.add(stored) : stored);
    }

    @Override
    public void removed(Stored stored, Removal reason, long nextDeliveryId) {
        super.removed(stored, reason, nextDeliveryId);
        feed.sendToAll(MirrorFeed.Kind.REMOVED, out -> out.int64(stored.position()));
        if (isKept(stored)) {
            file.remove(stored);
        }
    }

    @Override
    public boolean hasMirrors() {
        return feed.hasMirrors();
    }

    @Override
    public void whenSafe(Runnable step) {
        Runnable afterDisk = () -> feed.whenMirrored(() -> {
            step.run();
            changed();
        });
        if (definition.isDurable() && keeps(Promise.CONFIRM_AFTER_SYNC)) {
            file.sync(afterDisk);
        } else {
            afterDisk.run();
        }
    }

    @Override
    void shutdown() {
        isRunning = false;
        hasEnded = true;
        feed.sendToAll(MirrorFeed.Kind.SHUTDOWN, out -> {});
        if (definition.isDurable()) {
            file.close(state.heldMessageIds());
        }
    }

    @Override
    void delete() {
        isRunning = false;
        hasEnded = true;
        file.delete();
    }
}

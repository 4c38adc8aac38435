package io.embeddedcluster.rabbitmq.internal.replica;

import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.link.QueueLinks;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.message.Removal;
import io.embeddedcluster.rabbitmq.internal.queue.Batch;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.queue.Stored;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import java.nio.ByteBuffer;

/**
 * A queue that lives on one node. A durable queue writes its persistent messages to a file.
 *
 * @spec https://www.rabbitmq.com/docs/classic-queues Classic queues
 */
final class ClassicQueue extends HostedQueue {

    private final QueueState state;
    private final QueueFile file;
    private boolean isRunning;

    ClassicQueue(NodeParts node, QueueLinks links, QueueDefinition definition) {
        super(node, links, definition);
        this.state = new QueueState(definition, this, node.ids().next());
        this.file = new QueueFile(
                node,
                definition.id(),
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
        return 0;
    }

    @Override
    public boolean isReplicated() {
        return isRunning;
    }

    @Override
    void start() {
        file.recover(state::recover, () -> {
            node.watcher().recovered(definition, state.messageIds());
            isRunning = true;
            leadershipChanged();
        });
    }

    @Override
    boolean submit(ByteBuffer batch) {
        apply(node.host().clock().wallMillis(), Batch.read(new FieldReader(batch)));
        return true;
    }

    @Override
    public void stored(Stored stored) {
        super.stored(stored);
        if (isKept(stored)) {
            file.add(stored);
        }
    }

    @Override
    public void removed(Stored stored, Removal reason, long nextDeliveryId) {
        super.removed(stored, reason, nextDeliveryId);
        if (isKept(stored)) {
            file.remove(stored);
        }
    }

    @Override
    public void whenSafe(Runnable step) {
        if (definition.isDurable() && keeps(Promise.CONFIRM_AFTER_SYNC)) {
            file.sync(() -> {
                step.run();
                changed();
            });
        } else {
            step.run();
        }
    }

    @Override
    void shutdown() {
        isRunning = false;
        if (definition.isDurable()) {
            file.close(state.heldMessageIds());
        }
    }

    @Override
    void delete() {
        isRunning = false;
        file.delete();
    }
}

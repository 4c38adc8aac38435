package io.embeddedcluster.rabbitmq.internal.replica;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.raft.RaftGroups;
import io.embeddedcluster.internal.raft.RaftNode;
import io.embeddedcluster.internal.raft.RaftRole;
import io.embeddedcluster.internal.raft.StateMachine;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.queue.Batch;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One member of a quorum queue. Each batch is an entry of a Raft log, with the leader's time before it. So the answer to a batch means that a
 * majority has the batch on disk.
 *
 * @spec https://www.rabbitmq.com/docs/4.2/quorum-queues Quorum queues
 */
final class QuorumMember extends HostedQueue implements StateMachine {

    private final String group;
    private QueueState state;
    private @Nullable RaftNode raft;
    private boolean leads;

    QuorumMember(NodeParts node, DeadLetters deadLetters, QueueDefinition definition) {
        super(node, deadLetters, definition);
        this.group = definition.name().label().replaceAll("[^\\x21-\\x7e]", "_")
                + RaftGroups.VERSION_MARK
                + Long.toString(definition.id(), Character.MAX_RADIX);
        this.state = new QueueState(definition, this, 1);
    }

    @Override
    public QueueState state() {
        return state;
    }

    @Override
    public boolean leads() {
        return leads;
    }

    @Override
    public long term() {
        return raft == null ? 0 : raft.term();
    }

    @Override
    public long appliedIndex() {
        return raft == null ? 0 : raft.lastAppliedIndex();
    }

    @Override
    public boolean isReplicated() {
        return raft != null
                && leads
                && raft.syncedPeers().size() == definition.members().size() - 1;
    }

    @Override
    void start() {
        node.onDisk(() -> raft = node.raft().start(group, definition.members(), this));
    }

    @Override
    boolean submit(ByteBuffer batch) {
        ByteBuffer entry = ByteBuffer.allocate(Long.BYTES + batch.remaining());
        return raft != null
                && raft.propose(entry.putLong(node.host().clock().wallMillis())
                        .put(batch.duplicate())
                        .flip());
    }

    @Override
    public void apply(long index, long term, ByteBuffer entry) {
        FieldReader in = new FieldReader(entry);
        apply(in.int64(), Batch.read(in));
    }

    @Override
    public void whenSafe(Runnable step) {
        step.run();
    }

    @Override
    public void roleChanged(RaftRole role, long term, @Nullable NodeName leader) {
        if (leads != (role == RaftRole.LEADER)) {
            leads = !leads;
            if (leads) {
                node.host()
                        .journal()
                        .record(
                                "queue-leader-elected",
                                "queue=" + definition.name().label() + " leader=" + leader + " term=" + term);
            }
            leadershipChanged();
        }
    }

    /** Afterwards, the messages are views of the snapshot. So the older entries of the log leave the heap, and all members share one copy. */
    @Override
    public ByteBuffer snapshot() {
        ByteBuffer bytes = node.host().disk().share(FieldWriter.copyOf(FieldWriter.bytesOf(state::write)));
        state = QueueState.read(definition, this, new FieldReader(bytes));
        state.messages().forEach(this::stored);
        return bytes;
    }

    @Override
    public void restore(ByteBuffer snapshot, long lastIndex, long lastTerm) {
        state = QueueState.read(definition, this, new FieldReader(snapshot));
    }

    /** Each entry is durable before it counts. */
    @Override
    void shutdown() {}

    @Override
    void delete() {
        leads = false;
        node.raft().delete(group);
    }
}

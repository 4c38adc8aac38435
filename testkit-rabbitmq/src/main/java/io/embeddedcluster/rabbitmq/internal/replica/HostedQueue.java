package io.embeddedcluster.rabbitmq.internal.replica;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.Peers;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.message.Removal;
import io.embeddedcluster.rabbitmq.internal.queue.Batch;
import io.embeddedcluster.rabbitmq.internal.queue.Notice;
import io.embeddedcluster.rabbitmq.internal.queue.QueueCommand;
import io.embeddedcluster.rabbitmq.internal.queue.QueueEffects;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.queue.Session;
import io.embeddedcluster.rabbitmq.internal.queue.Stored;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A queue on this node. If this node leads the queue, this class takes the batches of all nodes, sends the notices, and starts what time demands. */
public abstract sealed class HostedQueue implements QueueEffects permits ClassicQueue, QuorumMember {

    private static final int MOST_NOTICES_AT_A_TIME = 200;

    /** How far this leader is with one session. */
    private static final class Progress {
        private final long sessionId;
        private long sentCount;
        private long takenNumber;

        Progress(long sessionId) {
            this.sessionId = sessionId;
        }
    }

    final NodeParts node;
    final QueueDefinition definition;
    private final DeadLetters deadLetters;
    private final Map<Integer, Progress> progress = new TreeMap<>();

    /** The commands of this leader that the queue has not applied yet. */
    private final Set<QueueCommand> ownCommands = new LinkedHashSet<>();

    private Table arguments;

    /** Whether the queue is known to have the {@link #arguments}. Only a policy or a command of a leader can change this. */
    private boolean isConfigured;

    private Timers.@Nullable Timer timer;
    private long timerMillis = Long.MAX_VALUE;
    private boolean isFlushDue;
    private boolean isDeletedByClient;
    private boolean hasAskedForRemoval;

    HostedQueue(NodeParts node, DeadLetters deadLetters, QueueDefinition definition) {
        this.node = node;
        this.definition = definition;
        this.deadLetters = deadLetters;
        this.arguments = node.topology().effectiveArguments(definition);
    }

    /** {@return the queue as far as this node has it} Only this class may change it. */
    public abstract QueueState state();

    /** {@return whether this node serves the queue} */
    public abstract boolean leads();

    /** {@return the term of Raft; 0 for a classic queue} */
    public abstract long term();

    /** {@return the index of the last entry of Raft that this node has applied; 0 for a classic queue} */
    public long appliedIndex() {
        return 0;
    }

    /** {@return whether this node leads, and all other members answer and have the messages of earlier leaders} A member can lack later messages. */
    public abstract boolean isReplicated();

    abstract void start();

    /** {@return whether this node has taken the bytes of a batch, so that it applies them unless it loses its role} */
    abstract boolean submit(ByteBuffer batch);

    /** Makes the queue as durable as it can be, before the node ends. */
    abstract void shutdown();

    /** Ends the queue, and deletes its files. */
    abstract void delete();

    final void receive(ByteBuffer bytes) {
        Batch head = Batch.readHead(new FieldReader(bytes));
        if (leads()) {
            Progress known = progress(head.node(), head.sessionId());
            long applied = state().sessions().stream()
                    .filter(session -> session.id() == head.sessionId())
                    .mapToLong(Session::lastBatchNumber)
                    .sum();
            long last = Math.max(known.takenNumber, applied);
            if (head.number() == last + 1 && submit(bytes)) {
                known.takenNumber = head.number();
            } else if (head.number() <= applied && hasMessages(bytes) && !keeps(Promise.STORE_ONCE)) {
                submit(bytes);
            }
        }
    }

    private static boolean hasMessages(ByteBuffer batch) {
        return Batch.read(new FieldReader(batch)).commands().stream().anyMatch(QueueCommand.Enqueue.class::isInstance);
    }

    private Progress progress(int peer, long sessionId) {
        return progress.compute(
                peer, (key, old) -> old != null && old.sessionId == sessionId ? old : new Progress(sessionId));
    }

    final void apply(long wallMillis, Batch batch) {
        boolean wasDeleted = state().isDeleted();
        state().apply(wallMillis, batch);
        if (batch.node() == 0) {
            isConfigured = false;
            batch.commands().forEach(ownCommands::remove);
        } else if (!wasDeleted && state().isDeleted()) {
            isDeletedByClient = batch.commands().stream().anyMatch(QueueCommand.Delete.class::isInstance);
        }
        changed();
    }

    private void order(QueueCommand command) {
        if (leads() && ownCommands.add(command) && !submit(FieldWriter.bytesOf(Batch.own(command)::write))) {
            ownCommands.remove(command);
        }
    }

    /** This node has begun or ended to lead. A new leader sets the arguments before any node sends it a batch. */
    final void leadershipChanged() {
        progress.clear();
        ownCommands.clear();
        isConfigured = false;
        flush();
        node.peers().all().forEach(this::announce);
    }

    private void announce(int peer) {
        node.peers()
                .send(
                        peer,
                        Peers.Subject.LEADER,
                        out -> out.int64(definition.id()).int64(term()).flag(leads()));
    }

    final void peerChanged(int peer, boolean isUp) {
        Optional.ofNullable(progress.get(peer)).ifPresent(known -> known.sentCount = 0);
        flush();
        if (isUp && leads()) {
            announce(peer);
        }
    }

    final void policyChanged() {
        isConfigured = false;
        arguments = node.topology().effectiveArguments(definition);
        flush();
    }

    final void tick() {
        deadLetters.tick();
        flush();
        isDeletedByClient = false;
    }

    final void changed() {
        if (!isFlushDue && leads()) {
            isFlushDue = true;
            node.host().execute(() -> {
                isFlushDue = false;
                flush();
            });
        }
    }

    private void flush() {
        if (!leads()) {
            return;
        }
        if (!state().isDeleted() && !isConfigured) {
            configure();
        }
        for (Session session : List.copyOf(state().sessions())) {
            if (!session.hasEnded()) {
                follow(session);
            }
        }
        deadLetters.transfer(state(), position -> order(new QueueCommand.Transferred(position)));
        armTimer(state().deadlineMillis());
        // The client's node removes a queue that the client has deleted. Otherwise the removal could overtake the
        // answer.
        if (state().isDeleted() && !isDeletedByClient && !hasAskedForRemoval) {
            hasAskedForRemoval = true;
            node.metadata().submit(new Change.RemoveQueue(definition.id()), () -> {});
        }
    }

    private void configure() {
        isConfigured = state().settings().arguments().equals(arguments);
        if (!isConfigured) {
            order(new QueueCommand.Configure(arguments));
        }
    }

    /** A quorum queue keeps the consumers of a node that it does not reach, because the node may only be cut off. */
    private void follow(Session session) {
        boolean isUp = node.peers().isUp(session.node());
        QueueCommand.Reach reach =
                session.id() < node.peers().runId(session.node()) || (!isUp && !definition.isQuorum())
                        ? QueueCommand.Reach.GONE
                        : isUp ? QueueCommand.Reach.UP : QueueCommand.Reach.SUSPECTED;
        if (!state().isDeleted()
                && reach != (session.isSuspected() ? QueueCommand.Reach.SUSPECTED : QueueCommand.Reach.UP)) {
            order(new QueueCommand.MarkNode(session.node(), session.id(), reach));
        }
        if (reach == QueueCommand.Reach.UP) {
            sendNotices(session);
        }
    }

    private void sendNotices(Session session) {
        Progress known = progress(session.node(), session.id());
        List<Notice> notices = session.noticesAfter(known.sentCount);
        known.sentCount = session.noticeCount();
        for (int from = 0; from < notices.size(); from += MOST_NOTICES_AT_A_TIME) {
            List<Notice> some = notices.subList(from, Math.min(notices.size(), from + MOST_NOTICES_AT_A_TIME));
            long firstIndex = known.sentCount - notices.size() + from;
            node.peers()
                    .send(
                            session.node(),
                            Peers.Subject.NOTICES,
                            out -> out.int64(definition.id())
                                    .int64(session.id())
                                    .int64(firstIndex)
                                    .list(some, Notice::write));
        }
    }

    /** The periodic flush notices a wall clock that has jumped ahead. */
    private void armTimer(long deadlineMillis) {
        long waitMillis = deadlineMillis - node.host().clock().wallMillis();
        if (waitMillis <= 0) {
            order(new QueueCommand.Tick());
        } else if (deadlineMillis < timerMillis && waitMillis <= 2 * HostedQueues.TICK.toMillis()) {
            Optional.ofNullable(timer).ifPresent(Timers.Timer::cancel);
            timerMillis = deadlineMillis;
            timer = node.host().timers().schedule(Duration.ofMillis(waitMillis), () -> {
                timerMillis = Long.MAX_VALUE;
                flush();
            });
        }
    }

    @Override
    public Stored stored(Stored stored) {
        node.watcher().stored(definition, stored.message());
        return stored;
    }

    @Override
    public final void expired(Envelope message) {
        node.watcher().expired(definition, message);
    }

    @Override
    public void removed(Stored stored, Removal reason, long nextDeliveryId) {
        node.watcher().removed(definition, stored.message(), reason, nextDeliveryId);
    }

    @Override
    public final void died(Envelope message, Removal reason) {
        if (leads()) {
            deadLetters.send(state().settings(), message, reason);
        }
    }

    @Override
    public final boolean keeps(Promise promise) {
        return node.keeps(promise);
    }
}

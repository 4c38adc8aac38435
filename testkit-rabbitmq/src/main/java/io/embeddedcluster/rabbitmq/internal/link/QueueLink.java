package io.embeddedcluster.rabbitmq.internal.link;

import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.Peers;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.queue.Batch;
import io.embeddedcluster.rabbitmq.internal.queue.Notice;
import io.embeddedcluster.rabbitmq.internal.queue.QueueCommand;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;

/**
 * The session of this node with one queue. All commands of one turn of the event loop become one batch.
 *
 * <p>The link sends its open batches to each new leader of a quorum queue, so its clients notice only a delay. The session with a classic queue ends
 * with the connection to the queue's node: open messages get a nack, and consumers are cancelled.
 */
public final class QueueLink implements Notice.Receiver {

    private static final int MOST_BATCH_BYTES = 1 << 20;

    private record Waiter(long messageId, Completion completion) {}

    private record Open(Batch batch, List<Waiter> waiters) {}

    private final NodeParts node;
    private QueueDefinition queue;

    /** Gives 0 if this node knows no leader. */
    private final IntSupplier leader;

    private final Map<Long, Open> open = new LinkedHashMap<>();
    private final Map<Long, Consumer<Notice.Result>> calls = new LinkedHashMap<>();
    private final Map<Long, Recipient> recipients = new LinkedHashMap<>();
    private List<QueueCommand> commands = new ArrayList<>();
    private List<Waiter> waiters = new ArrayList<>();
    private long waitingBytes;
    private long sessionId;
    private long lastBatchNumber;
    private long seenCount;
    private long seenCountAtLastTick;

    /** Whether the queue still keeps a delivery that this node has seen. */
    private boolean owesReport;

    /** Whether the link has sent its oldest batch again, so that the later batches may be lost too. */
    private boolean hasRepeated;

    private boolean isDeleted;

    QueueLink(NodeParts node, QueueDefinition queue, IntSupplier leader) {
        this.node = node;
        this.queue = queue;
        this.leader = leader;
        this.sessionId = node.ids().next();
    }

    /** {@return the queue} */
    public QueueDefinition queue() {
        return queue;
    }

    /** {@return whether a policy mirrors the queue} */
    public boolean isMirrored() {
        return !isDeleted && node.topology().mirrorPolicy(queue).isOn();
    }

    /** {@return whether this node knows a leader that it reaches} */
    public boolean hasLeader() {
        return leader.getAsInt() != 0;
    }

    private boolean isUsable() {
        return !isDeleted && (queue.isQuorum() || node.peers().isUp(queue.home()));
    }

    /** Sends a command that has no answer. */
    public void send(QueueCommand command) {
        if (isUsable()) {
            add(command);
        }
    }

    /** Sends a command, and says when the queue has applied it. */
    public void send(QueueCommand command, Completion completion) {
        await(0, completion);
        send(command);
    }

    /** Sends a message. RabbitMQ confirms a message whose queue is deleted meanwhile. */
    public void publish(Envelope message, boolean needsConfirm, Completion completion) {
        if (needsConfirm && queue.isQuorum() && !node.keeps(Promise.CONFIRM_AFTER_COMMIT)) {
            completion.done(true);
        } else {
            await(message.id(), completion);
        }
        send(new QueueCommand.Enqueue(message, needsConfirm));
        waitingBytes += message.bodyBytes();
        if (waitingBytes > MOST_BATCH_BYTES) {
            flush();
        }
    }

    private void await(long messageId, Completion completion) {
        if (isUsable()) {
            waiters.add(new Waiter(messageId, completion));
        } else {
            node.host().execute(() -> completion.done(isDeleted));
        }
    }

    /** Sends the call that a function makes from its id, and passes on the result. Returns the id. */
    public long call(LongFunction<QueueCommand.Call> call, Consumer<Notice.Result> result) {
        long id = node.ids().next();
        if (isUsable()) {
            calls.put(id, result);
            add(call.apply(id));
        } else {
            node.host().execute(() -> result.accept(failure(id)));
        }
        return id;
    }

    /** Sends a call to no further leader. The call can still take effect if a leader has it in its log. */
    public void withdraw(long callId) {
        calls.remove(callId);
        for (Open each : open.values()) {
            each.batch()
                    .commands()
                    .removeIf(command -> command instanceof QueueCommand.Call call && call.callId() == callId);
        }
    }

    private Notice.Result failure(long callId) {
        return Notice.Result.of(callId, isDeleted ? Notice.Status.GONE : Notice.Status.UNREACHABLE);
    }

    /** Passes the deliveries of a consumer on from now on. */
    public void attach(long consumerId, Recipient recipient) {
        recipients.put(consumerId, recipient);
    }

    /** Drops the deliveries of a consumer from now on. */
    public void detach(long consumerId) {
        recipients.remove(consumerId);
    }

    private void add(QueueCommand command) {
        commands.add(command);
        if (commands.size() == 1) {
            node.host().execute(this::flush);
        }
    }

    private void flush() {
        if (!commands.isEmpty()) {
            sendBatch();
        }
    }

    private void sendBatch() {
        Open batch = new Open(new Batch(node.self(), sessionId, ++lastBatchNumber, seenCount, commands), waiters);
        open.put(lastBatchNumber, batch);
        commands = new ArrayList<>();
        waiters = new ArrayList<>();
        waitingBytes = 0;
        owesReport = false;
        transmit(batch);
    }

    private void transmit(Open each) {
        node.peers()
                .send(
                        leader.getAsInt(),
                        Peers.Subject.BATCH,
                        out -> each.batch().write(out.int64(queue.id())));
    }

    /** A leader drops batches while it hands its role over, and may keep its role nevertheless. The oldest batch finds this out. */
    void tick() {
        if (queue.isQuorum() && seenCount == seenCountAtLastTick && !open.isEmpty() && hasLeader()) {
            hasRepeated = true;
            transmit(open.values().iterator().next());
        }
        seenCountAtLastTick = seenCount;
        if (owesReport) {
            sendBatch();
        }
    }

    void leaderChanged() {
        if (hasLeader() && queue.isQuorum() && !open.isEmpty() && !node.keeps(Promise.RESEND_TO_NEW_LEADER)) {
            open.values().forEach(each -> each.batch().commands().removeIf(QueueCommand.Enqueue.class::isInstance));
        }
        open.values().forEach(this::transmit);
    }

    /** Takes each notice once. Several leaders can send the same notice. */
    void receive(long ofSession, long firstIndex, List<Notice> notices) {
        for (int i = 0; i < notices.size() && ofSession == sessionId; i++) {
            if (firstIndex + i == seenCount) {
                seenCount++;
                notices.get(i).tell(this);
            }
        }
    }

    @Override
    public void on(Notice.Done done) {
        Open batch = open.remove(done.batchNumber());
        if (hasRepeated) {
            hasRepeated = false;
            open.values().forEach(this::transmit);
        }
        if (batch != null) {
            Set<Long> refused = done.refusedMessageIds().isEmpty() ? Set.of() : new TreeSet<>(done.refusedMessageIds());
            batch.waiters().forEach(waiter -> waiter.completion().done(!refused.contains(waiter.messageId())));
        }
    }

    @Override
    public void on(Notice.Deliver deliver) {
        owesReport = true;
        Optional.ofNullable(recipients.get(deliver.consumerId()))
                .ifPresent(recipient -> recipient.deliver(deliver.delivery()));
    }

    @Override
    public void on(Notice.Result result) {
        owesReport |= result.delivery().isPresent();
        Optional.ofNullable(calls.remove(result.callId())).ifPresent(caller -> caller.accept(result));
    }

    @Override
    public void on(Notice.Knock knock) {
        Optional.ofNullable(recipients.get(knock.consumerId()))
                .ifPresent(recipient -> recipient.knock(knock.isWithdrawn()));
    }

    /** {@return whether this node has a consumer of the queue} */
    public boolean hasConsumers() {
        return !recipients.isEmpty();
    }

    /** Ends the session with a classic queue, as a short loss of the way to its node does. The first batch of the next session tells the queue. */
    public void interrupt() {
        endSession();
        call(id -> new QueueCommand.CloseChannel(id, 0), result -> {});
    }

    // Reference rabbitmq#differences-from-rabbitmq-313: unconfirmed messages when the node of a mirrored queue dies |
    // are confirmed by the mirrors | get a nack
    /** A session does not move with a classic queue. */
    void follow(QueueDefinition present) {
        boolean hasMoved = present.home() != queue.home();
        queue = present;
        if (hasMoved) {
            endSession();
        }
    }

    void queueDeleted() {
        isDeleted = true;
        endSession();
    }

    /** The callbacks can use this link, so they run after the link has forgotten them. */
    void endSession() {
        List<Runnable> steps = new ArrayList<>();
        waiters.addAll(
                0,
                open.values().stream().flatMap(each -> each.waiters().stream()).toList());
        waiters.forEach(waiter -> steps.add(() -> waiter.completion().done(isDeleted)));
        calls.forEach((id, caller) -> steps.add(() -> caller.accept(failure(id))));
        recipients.values().forEach(recipient -> steps.add(recipient::lost));
        List.of(open, calls, recipients).forEach(Map::clear);
        List.of(commands, waiters).forEach(List::clear);
        sessionId = node.ids().next();
        lastBatchNumber = 0;
        seenCount = 0;
        owesReport = false;
        steps.forEach(Runnable::run);
    }

    /** {@return whether the queue has answered all commands} */
    boolean isIdle() {
        return open.isEmpty() && commands.isEmpty();
    }
}

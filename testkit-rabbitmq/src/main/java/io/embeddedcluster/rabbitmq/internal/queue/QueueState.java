package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.message.Delivery;
import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.message.Promise;
import io.embeddedcluster.rabbitmq.internal.message.Removal;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.RabbitRelease;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One queue: its messages, its limits, and a session for each node that uses it. {@link Dispatch} has its consumers.
 *
 * @spec https://www.rabbitmq.com/docs/ttl Time to live
 * @spec https://www.rabbitmq.com/docs/maxlength Queue length limit
 * @spec https://www.rabbitmq.com/docs/4.2/quorum-queues#poison-message-handling Poison message handling
 */
public final class QueueState {

    // Reference rabbitmq#answers: a quorum queue with `x-overflow=reject-publish` was full, and is still above 80 % of
    // its limit | publishers that have used the queue before get a nack, but a new publisher can publish | all
    // publishers get a nack
    /** A full quorum queue takes messages again when it has fallen to this share of its limit. */
    private static final double SHARE_TO_RESUME = 0.8;

    /** A message needs about this much heap beside its content. */
    private static final int OVERHEAD_BYTES = 400;

    /** The content is in the queue and on the disk, whose files reserve space to grow. */
    private static final int COPY_COUNT = 3;

    final ReadyMessages ready;
    final Dispatch dispatch;
    private final QueueDefinition definition;
    private final QueueEffects effects;
    private final Map<Integer, Session> sessions = new TreeMap<>();
    private final Map<Long, Transfer> transfers = new LinkedHashMap<>();
    private QueueSettings settings;
    private long nextPosition;
    private long transferBytes;
    private long heapBytes;
    private long nowMillis;
    private long lastUsedMillis;
    private boolean isFull;
    private boolean isDeleted;

    /** Of the present batch. */
    private List<Long> refusedIds = List.of();

    private boolean needsSync;

    /**
     * Makes an empty queue.
     *
     * @param firstDeliveryId higher than the ids of all earlier runs of this queue
     */
    public QueueState(QueueDefinition definition, QueueEffects effects, long firstDeliveryId) {
        this(
                definition,
                effects,
                firstDeliveryId,
                definition.isQuorum()
                        ? new QuorumOrder(definition.release())
                        : new ClassicOrder((int)
                                definition.arguments().whole("x-max-priority").orElse(0)));
    }

    private QueueState(QueueDefinition definition, QueueEffects effects, long firstDeliveryId, ReadyMessages ready) {
        this.definition = definition;
        this.effects = effects;
        this.ready = ready;
        this.settings = QueueSettings.of(definition, definition.arguments());
        this.dispatch = new Dispatch(this, effects, firstDeliveryId);
    }

    /** Applies a batch at a time of the leader's wall clock, unless the batch is not the next one of its session. */
    public void apply(long wallMillis, Batch batch) {
        nowMillis = wallMillis;
        lastUsedMillis = lastUsedMillis == 0 ? wallMillis : lastUsedMillis;
        Session sender = batch.node() == 0 ? new Session(0, 0) : admit(batch);
        if (sender == null) {
            return;
        }
        refusedIds = new ArrayList<>();
        needsSync = false;
        for (QueueCommand command : batch.commands()) {
            if (!isDeleted) {
                command.apply(this, sender);
                dispatch.serve();
                keepLimits();
            } else if (command instanceof QueueCommand.Call call) {
                sender.tell(Notice.Result.of(call.callId(), Notice.Status.GONE));
            }
        }
        Notice done = new Notice.Done(batch.number(), refusedIds);
        if (needsSync) {
            effects.whenSafe(() -> sender.tell(done));
        } else {
            sender.tell(done);
        }
    }

    private @Nullable Session admit(Batch batch) {
        Session session = sessions.get(batch.node());
        if (batch.number() == 1 && (session == null || session.id() < batch.sessionId())) {
            if (session != null) {
                mark(new QueueCommand.MarkNode(session.node(), session.id(), QueueCommand.Reach.GONE));
            }
            session = new Session(batch.node(), batch.sessionId());
            sessions.put(batch.node(), session);
        }
        if (session == null || session.id() != batch.sessionId() || session.hasEnded()) {
            return null;
        }
        if (batch.number() != session.lastBatchNumber + 1) {
            for (QueueCommand command : batch.commands()) {
                if (batch.number() <= session.lastBatchNumber
                        && !isDeleted
                        && command instanceof QueueCommand.Enqueue again
                        && !effects.keeps(Promise.STORE_ONCE)) {
                    store(again.message());
                }
            }
            return null;
        }
        session.lastBatchNumber++;
        session.forget(batch.seenCount());
        return session;
    }

    void enqueue(QueueCommand.Enqueue command) {
        Envelope message = command.message();
        if (refuses(command)) {
            refusedIds.add(message.id());
            if (settings.deadLettersRefused()) {
                effects.died(message, Removal.MAXLEN);
            }
            return;
        }
        store(message);
        needsSync |= command.needsConfirm() && (message.isPersistent() || effects.hasMirrors());
    }

    private void store(Envelope message) {
        Stored stored = effects.stored(new Stored(
                message,
                nextPosition,
                QueueSettings.after(nowMillis, Math.min(settings.ttlMillis(), message.ttlMillis())),
                0));
        if (ready.count() > 0 && !effects.keeps(Promise.OLDEST_FIRST)) {
            ready.addFirst(stored);
        } else if (definition.isQuorum()) {
            ready.add(stored);
        } else {
            ready.addWithoutTimer(stored, nowMillis);
        }
        count(stored);
    }

    private void count(Stored stored) {
        nextPosition = Math.max(nextPosition, stored.position() + 1);
        heapBytes += heapBytes(stored.message());
    }

    /** A quorum queue refuses messages only after it has gone beyond its limit, and never a dead letter that waits for no confirm. */
    private boolean refuses(QueueCommand.Enqueue command) {
        Envelope message = command.message();
        return settings.refusesWhenFull()
                && (definition.isQuorum()
                        ? isFull && (command.needsConfirm() || !message.hasDied())
                        : settings.isExceededBy(ready.count() + 1L, ready.bodyBytes() + message.bodyBytes()));
    }

    /** Adds a message that a classic queue has read from its disk. */
    public void recover(Stored stored) {
        if (stored.returnCount() > 0) {
            ready.giveBack(stored);
        } else {
            ready.add(stored);
        }
        count(stored);
    }

    /** {@return whether a message is ready} A message whose time ends at this moment can still go to a consumer that waits. */
    boolean hasNext() {
        expireBefore(nowMillis);
        return ready.count() > 0;
    }

    /** A message expires only at the head of the queue. */
    private void expireBefore(long millis) {
        while (ready.expiryMillis() < millis) {
            remove(ready.take(), Removal.EXPIRED);
        }
    }

    /** A classic queue applies its limits to the messages that have come back before its consumers can take them. */
    void afterRequeue() {
        if (!definition.isQuorum()) {
            keepLimits();
        }
    }

    private void keepLimits() {
        expireBefore(nowMillis + 1);
        while (!settings.refusesWhenFull() && settings.isExceededBy(ready.count(), ready.bodyBytes())) {
            remove(ready.take(), Removal.MAXLEN);
        }
        long count = (long) ready.count() + transfers.size();
        long bytes = ready.bodyBytes() + transferBytes;
        isFull = settings.isExceededBy(count, bytes)
                || (isFull
                        && (count > SHARE_TO_RESUME * settings.maxCount()
                                || bytes > SHARE_TO_RESUME * settings.maxBytes()));
    }

    /** A quorum queue without a delivery limit puts a message at its tail if the consumer has asked to requeue it. */
    void requeue(Stored stored, boolean isAsked) {
        Stored returned = stored.returned();
        // RabbitMQ 4.3 counts only failed deliveries, so a nack can repeat for ever.
        int count =
                definition.release() == RabbitRelease.V4_3 ? returned.message().failedCount() : returned.returnCount();
        if (count > settings.deliveryLimit()) {
            remove(returned, Removal.DELIVERY_LIMIT);
        } else if (isAsked && definition.isQuorum() && settings.deliveryLimit() == Long.MAX_VALUE) {
            ready.add(new Stored(stored.message(), nextPosition++, stored.expiresAtMillis(), returned.returnCount()));
        } else {
            ready.giveBack(returned);
        }
    }

    /** Gives up a message that is neither ready nor held any more. */
    void remove(Stored stored, Removal reason) {
        if (reason == Removal.EXPIRED) {
            effects.expired(stored.message());
        }
        if (reason.isDeath() && settings.isAtLeastOnce()) {
            transfers.put(stored.position(), new Transfer(stored, reason));
            transferBytes += stored.message().bodyBytes();
            return;
        }
        forget(stored, reason);
        if (reason.isDeath()) {
            effects.died(stored.message(), reason);
        }
    }

    private void forget(Stored stored, Removal reason) {
        heapBytes -= heapBytes(stored.message());
        effects.removed(stored, reason, dispatch.nextDeliveryId());
    }

    void transferred(long position) {
        Transfer transfer = transfers.remove(position);
        if (transfer != null) {
            transferBytes -= transfer.stored().message().bodyBytes();
            forget(transfer.stored(), transfer.reason());
        }
    }

    private void dropTransfers() {
        List.copyOf(transfers.keySet()).forEach(this::transferred);
    }

    /** Before RabbitMQ 4.3, the dead letters that the queue keeps stay. */
    int purge() {
        int count = ready.count();
        while (ready.count() > 0) {
            remove(ready.take(), Removal.PURGED);
        }
        ready.purged();
        if (definition.release() == RabbitRelease.V4_3) {
            dropTransfers();
        }
        return count;
    }

    Notice.Result delete(QueueCommand.Delete call) {
        if (call.ifEmpty() && ready.count() > 0) {
            return Notice.Result.of(call.callId(), Notice.Status.NOT_EMPTY);
        }
        if (call.ifUnused() && !dispatch.subscribers.all().isEmpty()) {
            return Notice.Result.of(call.callId(), Notice.Status.IN_USE);
        }
        isDeleted = true;
        dropTransfers();
        return new Notice.Result(call.callId(), Notice.Status.OK, purge(), 0, Optional.empty());
    }

    /** After a get that needs an acknowledgement, a quorum queue counts before the next message expires. */
    Notice.Result take(QueueCommand.Take get, int node) {
        used();
        Optional<Delivery> delivery = dispatch.take(get, node);
        if (!definition.isQuorum() || !get.needsAck()) {
            expireBefore(nowMillis + 1);
        }
        return new Notice.Result(get.callId(), Notice.Status.OK, ready.count(), 0, delivery);
    }

    /** A declaration counts as a use of a classic queue, but not of a quorum queue. */
    Notice.Result counts(long callId) {
        if (!definition.isQuorum()) {
            used();
        }
        expireBefore(nowMillis + 1);
        return new Notice.Result(
                callId, Notice.Status.OK, ready.count(), dispatch.declaredConsumerCount(), Optional.empty());
    }

    void used() {
        lastUsedMillis = nowMillis;
    }

    void lastConsumerHasGone() {
        lastUsedMillis = nowMillis;
        isDeleted |= definition.isAutoDelete();
    }

    void endIfUnused() {
        isDeleted |= nowMillis >= unusedAtMillis();
    }

    private long unusedAtMillis() {
        return dispatch.subscribers.all().isEmpty()
                        && (!definition.isQuorum() || dispatch.held().isEmpty())
                ? QueueSettings.after(lastUsedMillis, settings.unusedMillis())
                : Long.MAX_VALUE;
    }

    /** A queue that no longer promises to deliver its dead letters drops the dead letters that it keeps. */
    void configure(Table arguments) {
        settings = QueueSettings.of(definition, arguments);
        ready.watchHead();
        lastUsedMillis = nowMillis;
        if (!settings.isAtLeastOnce()) {
            dropTransfers();
        }
    }

    void mark(QueueCommand.MarkNode mark) {
        Session session = sessions.get(mark.node());
        if (session == null || session.id() != mark.sessionId() || session.hasEnded()) {
            return;
        }
        session.isSuspected = mark.reach() != QueueCommand.Reach.UP;
        if (session.isSuspected) {
            dispatch.takeBack(
                    message -> message.node() == mark.node(),
                    Promise.REQUEUE_AFTER_NODE,
                    definition.release() != RabbitRelease.V4_3);
        }
        if (mark.reach() == QueueCommand.Reach.GONE) {
            dispatch.unsubscribe(subscriber -> subscriber.node == mark.node());
            session.end();
        }
    }

    Session session(int node) {
        return Objects.requireNonNull(sessions.get(node));
    }

    /** {@return the latest session of each node} */
    public Collection<Session> sessions() {
        return sessions.values();
    }

    /** {@return the queue as a client has declared it} */
    public QueueDefinition definition() {
        return definition;
    }

    /** {@return the present limits} */
    public QueueSettings settings() {
        return settings;
    }

    /** {@return whether a client has deleted the queue, or whether the queue has deleted itself} */
    public boolean isDeleted() {
        return isDeleted;
    }

    // Reference rabbitmq#times-and-behaviour: when a node checks a quorum queue's `x-expires` | every 5 s | as soon as
    // this time ends
    /** {@return when the queue needs a {@link QueueCommand.Tick}, on the wall clock; {@link Long#MAX_VALUE} for never} */
    public long deadlineMillis() {
        return isDeleted ? Long.MAX_VALUE : Math.min(unusedAtMillis(), ready.expiryMillis());
    }

    /** {@return the dead letters that the queue still keeps, oldest first} */
    public Collection<Transfer> transfers() {
        return transfers.values();
    }

    /** {@return about how much heap one message needs} */
    public static long heapBytes(Envelope message) {
        return (long) COPY_COUNT * message.sizeBytes() + OVERHEAD_BYTES;
    }

    /** {@return about how much heap the messages need} */
    public long heapBytes() {
        return heapBytes;
    }

    /** {@return how many messages wait for a consumer} */
    public int readyCount() {
        return ready.count();
    }

    /** {@return how many messages wait for an acknowledgement} */
    public int heldCount() {
        return dispatch.held().size();
    }

    /** {@return the ids of the messages that wait for an acknowledgement} */
    public Set<Long> heldMessageIds() {
        return dispatch.held().stream()
                .map(each -> each.stored().message().id())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** {@return how many consumers the queue has on nodes that answer} */
    public int consumerCount() {
        return dispatch.consumerCount();
    }

    /** {@return the consumer that has the turn in a queue with a single active consumer} */
    public OptionalLong singleActiveConsumerId() {
        return dispatch.subscribers.activeId();
    }

    /** {@return all messages: the unacknowledged messages, the ready messages in their order, and the dead letters that the queue keeps} */
    public List<Stored> messages() {
        List<Stored> all =
                new ArrayList<>(dispatch.held().stream().map(Held::stored).toList());
        all.addAll(ready.all());
        transfers().forEach(transfer -> all.add(transfer.stored()));
        return all;
    }

    /** Writes the whole state of a quorum queue. */
    public void write(FieldWriter out) {
        ((QuorumOrder) ready).write(out);
        dispatch.write(out);
        out.list(sessions.values(), Session::write)
                .list(transfers.values(), Transfer::write)
                .table(settings.arguments());
        out.int64(nextPosition)
                .int64(transferBytes)
                .int64(heapBytes)
                .int64(lastUsedMillis)
                .flag(isFull)
                .flag(isDeleted);
    }

    /** Reads what {@link #write} has written. */
    public static QueueState read(QueueDefinition definition, QueueEffects effects, FieldReader in) {
        QueueState queue = new QueueState(definition, effects, 0, QuorumOrder.read(definition.release(), in));
        queue.dispatch.read(in);
        in.list(Session::read).forEach(session -> queue.sessions.put(session.node(), session));
        in.list(Transfer::read)
                .forEach(transfer -> queue.transfers.put(transfer.stored().position(), transfer));
        queue.settings = QueueSettings.of(definition, in.table());
        queue.nextPosition = in.int64();
        queue.transferBytes = in.int64();
        queue.heapBytes = in.int64();
        queue.lastUsedMillis = in.int64();
        queue.isFull = in.flag();
        queue.isDeleted = in.flag();
        return queue;
    }

    /** {@return the ids of all messages, with the dead letters that the queue keeps} */
    public Set<Long> messageIds() {
        Set<Long> ids = new TreeSet<>();
        messages().forEach(stored -> ids.add(stored.message().id()));
        return ids;
    }
}

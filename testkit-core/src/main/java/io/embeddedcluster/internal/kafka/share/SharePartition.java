package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareState;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.StateBatch;
import io.embeddedcluster.internal.kafka.log.LogRead;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replica.FoundOffset;
import io.embeddedcluster.internal.kafka.replication.ReplicaRead;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One share-partition on the leader of its partition, for one leadership.
 *
 * <pre>
 *   AVAILABLE --fetch--&gt; ACQUIRED --accept--&gt; ACKNOWLEDGED
 *       ^                 |   +--reject, gap, or the end of the last delivery--&gt; [ARCHIVING --dead letter--&gt;] ARCHIVED
 *       +--release, end of the lock or of the session
 * </pre>
 *
 * <p>An acknowledgement takes effect when the share coordinator has stored it. Locks are never stored, so the next leader delivers
 * acquired records again.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-932%3A+Queues+for+Kafka KIP-932
 */
public final class SharePartition {

    private final ShareContext context;
    private final PartitionSource source;
    private final int leaderEpoch;
    private final DeadLetterQueue deadLetters;
    private final InFlightRecords records = new InFlightRecords();
    private int stateEpoch = ShareState.UNSET;
    private ApiError failure = ApiError.NONE;
    private Timers.@Nullable Timer lockTimer;
    private long lockTimerMillis = Long.MAX_VALUE;

    SharePartition(PartitionSource source, int leaderEpoch, DeadLetterQueue deadLetters) {
        this.context = source.context();
        this.source = source;
        this.leaderEpoch = leaderEpoch;
        this.deadLetters = deadLetters;
    }

    /** {@return the partition} */
    public TopicPartition partition() {
        return source.partition();
    }

    /** {@return NONE, or the reason why this object has ended; a later fetch gets a new object} */
    public ApiError failure() {
        return failure;
    }

    boolean hasEnded() {
        return failure.error() != ErrorCode.NONE;
    }

    boolean isActive() {
        return stateEpoch != ShareState.UNSET && !hasEnded();
    }

    void load() {
        context.states().read(source.key(), leaderEpoch, (error, stored) -> {
            if (error.error() != ErrorCode.NONE) {
                end(forMember(error));
            } else if (!hasEnded()) {
                restore(stored);
            }
        });
    }

    private void restore(ShareState stored) {
        long start = stored.startOffset();
        if (start == ShareState.UNSET) {
            FoundOffset found = source.firstOffset();
            if (found.error() != ErrorCode.NONE) {
                end(new ApiError(found.error(), null));
                return;
            }
            start = found.offset();
        }
        stateEpoch = stored.stateEpoch();
        for (StateBatch batch : context.rules().restoresRecords() ? stored.batches() : List.<StateBatch>of()) {
            RecordState state = RecordState.of(batch.state());
            records.add(new Span(
                    batch.firstOffset(),
                    batch.lastOffset(),
                    state == RecordState.ACQUIRED ? RecordState.AVAILABLE : state,
                    batch.deliveryCount()));
        }
        records.raiseStartOffset(start);
        changed(List.copyOf(records.all()));
    }

    /** Forgets all locks. Waiting fetches get the error. */
    void end(ApiError error) {
        failure = error;
        if (lockTimer != null) {
            lockTimer.cancel();
        }
        context.delayed().wake(partition());
    }

    /** Returns how many bytes a fetch would read now. At the end of a segment, a fetch must not wait for more. */
    public int readableBytes(int maxBytes) {
        if (!canAcquire()) {
            return 0;
        }
        LogRead read = source.read(records.nextFetchOffset(), maxBytes).records();
        return read.isBeforeLaterSegment() ? Integer.MAX_VALUE : read.sizeBytes();
    }

    private boolean canAcquire() {
        if (!isActive()) {
            return false;
        }
        records.raiseStartOffset(source.logStartOffset());
        records.advance(context.rules());
        return room(records, config()) > 0 || records.nextFetchOffset() < records.endOffset();
    }

    /** {@return how many more records may be in flight; final records behind an open one count too} */
    static long room(InFlightRecords records, GroupConfig config) {
        return config.intValue("share.partition.max.record.locks") - (records.endOffset() - records.startOffset());
    }

    // Reference kafka#answers: a ShareFetch releases some records and fetches more, while newer records are available |
    // the response has the newer records, and in rare cases the released records | the response has the newer records
    /** Acquires the first available records for a member. */
    public Delivery acquire(Demand demand) {
        if (demand.maxRecords() <= 0 || !canAcquire()) {
            return Delivery.of(failure);
        }
        long offset = records.nextFetchOffset();
        ReplicaRead read = source.read(offset, records.endOffset() + demand.maxRecords(), demand.maxBytes());
        if (read.records().sizeBytes() == 0) {
            // A start offset beyond the end of the log is no error: the member waits for these records.
            return Delivery.of(
                    read.error() == ErrorCode.OFFSET_OUT_OF_RANGE ? ApiError.NONE : new ApiError(read.error(), null));
        }
        return new Acquisition(
                        records, PartitionSource.batchesOf(read), demand, newLock(demand.memberId()), context.rules())
                .acquire(offset, read.aborted(), config());
    }

    private Span.Lock newLock(String memberId) {
        long endMillis =
                context.rules().lockEndMillis(context.host().clock().millis(), context.lockMillisOf(groupId()));
        watchLock(endMillis);
        return new Span.Lock(memberId, endMillis);
    }

    /** Carries out all acknowledgements or none, and answers when they are stored. */
    void acknowledge(String memberId, List<Acknowledgement> ranges, Consumer<ApiError> answer) {
        ApiError error = new AcknowledgementCheck(
                        records, memberId, config().booleanValue("share.renew.acknowledge.enable"), context.rules())
                .check(ranges);
        if (error.error() != ErrorCode.NONE) {
            answer.accept(error);
            return;
        }
        List<Span> acknowledged = new ArrayList<>();
        for (Acknowledgement range : ranges) {
            Span span = records.from(range.firstOffset());
            while (span != null && span.firstOffset <= range.lastOffset()) {
                long first = Math.max(span.firstOffset, range.firstOffset());
                Span part = records.cut(span, first, range.lastLike(first));
                if (range.typeAt(first) == Acknowledgement.RENEW) {
                    part.lock = newLock(memberId);
                } else {
                    part.next = stateAfter(range.typeAt(first), part);
                    acknowledged.add(part);
                }
                span = records.from(part.lastOffset + 1);
            }
        }
        commit(acknowledged, answer);
    }

    private RecordState stateAfter(byte type, Span span) {
        return switch (type) {
            case Acknowledgement.GAP -> RecordState.ARCHIVED;
            case Acknowledgement.ACCEPT -> RecordState.ACKNOWLEDGED;
            default -> {
                if (type == Acknowledgement.RELEASE && !isExhausted(span)) {
                    yield RecordState.AVAILABLE;
                }
                yield deadLetters.isUsedBy(groupId()) ? RecordState.ARCHIVING : RecordState.ARCHIVED;
            }
        };
    }

    private boolean isExhausted(Span span) {
        return context.rules().isExhausted(span.deliveryCount, config().intValue("share.delivery.count.limit"));
    }

    /** Releases the records of a member whose session has ended. */
    void release(String memberId, String reason) {
        commit(takeBack(lock -> lock.memberId.equals(memberId), reason), error -> {});
    }

    /** Ends locks at once, even if the share coordinator cannot store this. Returns whether there was such a lock. */
    boolean endLocks(Predicate<Span.Lock> isOver) {
        List<Span> ended = takeBack(isOver, "lock-timeout");
        ended.forEach(span -> span.become(span.intended()));
        if (!ended.isEmpty()) {
            context.delayed().wake(partition());
            store(ended, error -> changed(ended));
        }
        return !ended.isEmpty();
    }

    private List<Span> takeBack(Predicate<Span.Lock> isOver, String reason) {
        List<Span> spans = records.all().stream()
                .filter(span -> span.lock != null && span.next == null && isOver.test(span.lock))
                .toList();
        for (Span span : spans) {
            boolean isLast = isExhausted(span);
            context.host()
                    .journal()
                    .record(
                            isLast ? "records-archived" : "records-released",
                            "group=" + groupId() + " topicPartition=" + partition() + " member=" + span.holder()
                                    + " offsets=" + span.firstOffset + ".." + span.lastOffset + " reason="
                                    + (isLast ? "delivery-limit" : reason));
            span.next = stateAfter(Acknowledgement.RELEASE, span);
        }
        return spans;
    }

    /** One timer serves all locks. */
    private void watchLock(long endMillis) {
        if (endMillis >= lockTimerMillis || hasEnded()) {
            return;
        }
        if (lockTimer != null) {
            lockTimer.cancel();
        }
        lockTimerMillis = endMillis;
        lockTimer = context.host()
                .timers()
                .schedule(
                        Duration.ofMillis(
                                Math.max(0, endMillis - context.host().clock().millis())),
                        () -> {
                            lockTimerMillis = Long.MAX_VALUE;
                            endLocks(lock ->
                                    lock.endMillis <= context.host().clock().millis());
                            watchLocks(records.all());
                        });
    }

    private void watchLocks(Collection<Span> spans) {
        for (Span span : spans) {
            if (span.lock != null && span.next == null) {
                watchLock(span.lock.endMillis);
            }
        }
    }

    /** Stores the next states. If this fails, the member keeps its locks until their time is over. */
    private void commit(List<Span> spans, Consumer<ApiError> answer) {
        if (spans.isEmpty()) {
            answer.accept(ApiError.NONE);
            return;
        }
        store(spans, error -> {
            boolean isStored = context.rules().isAcknowledged(error.error() == ErrorCode.NONE);
            if (isStored) {
                spans.forEach(span -> span.become(span.intended()));
                changed(spans);
            } else {
                spans.forEach(span -> span.next = null);
                watchLocks(spans);
            }
            answer.accept(isStored ? ApiError.NONE : error);
        });
    }

    private void store(List<Span> spans, Consumer<ApiError> done) {
        List<StateBatch> batches = new ArrayList<>();
        spans.forEach(span -> new StateBatch(
                        span.firstOffset, span.lastOffset, span.intended().code(), (short) span.deliveryCount)
                .appendTo(batches));
        context.states()
                .write(
                        source.key(),
                        new ShareState(
                                stateEpoch, leaderEpoch, records.startOffset(), records.completeCount(), batches),
                        stored -> {
                            ApiError error = forMember(stored);
                            if (error.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER
                                    || error.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
                                end(error);
                            }
                            done.accept(error);
                        });
    }

    /** Returns the error for a member, if the share coordinator has returned this error. */
    private static ApiError forMember(ApiError stored) {
        return switch (stored.error()) {
            case NONE, COORDINATOR_NOT_AVAILABLE, UNKNOWN_TOPIC_OR_PARTITION -> stored;
            case FENCED_LEADER_EPOCH -> new ApiError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null);
            case FENCED_STATE_EPOCH ->
                new ApiError(
                        ErrorCode.NOT_LEADER_OR_FOLLOWER,
                        "Error in write state RPC. The coordinator rejected the request because the state epoch did not match.");
            default -> new ApiError(ErrorCode.UNKNOWN_SERVER_ERROR, stored.message());
        };
    }

    /** Continues after these spans have got a stored state. */
    private void changed(List<Span> spans) {
        records.advance(context.rules());
        context.delayed().wake(partition());
        for (Span span : spans) {
            if (span.state == RecordState.ARCHIVING) {
                deadLetters.send(source, span.view(), isExhausted(span), () -> {
                    span.become(RecordState.ARCHIVED);
                    store(List.of(span), error -> changed(List.of(span)));
                });
            }
        }
    }

    SharePartitionView view() {
        return new SharePartitionView(
                records.startOffset(), records.all().stream().map(Span::view).toList());
    }

    private String groupId() {
        return source.key().groupId();
    }

    private GroupConfig config() {
        return context.configOf(groupId());
    }
}

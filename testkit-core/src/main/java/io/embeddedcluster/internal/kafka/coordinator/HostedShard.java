package io.embeddedcluster.internal.kafka.coordinator;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.log.ProducedBatch;
import io.embeddedcluster.internal.kafka.log.TransactionMarker;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.record.LogRecord;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.record.RecordBatchBuilder;
import io.embeddedcluster.internal.kafka.replication.HostedReplicas;
import io.embeddedcluster.internal.kafka.replication.ReplicaAppender;
import io.embeddedcluster.internal.kafka.replication.ReplicaStatus;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one shard from the start to the end of this broker's leadership of its partition.
 *
 * <pre>
 *   loading --(all replayed and committed)--&gt; active --(leadership ended)--&gt; over
 *      +---------------------(leadership ended)-------------------------------^
 * </pre>
 */
final class HostedShard<S extends CoordinatorShard> implements ShardContext {

    /** How many offsets are replayed in one task of the event loop. */
    private static final int SLICE = 10_000;

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final Host host;
    private final HostedReplicas replicas;
    private final CoordinatorRules rules;
    private final Duration commitTimeout;
    private final TopicPartition partition;
    private final int leaderEpoch;
    private final RandomGenerator ids;
    private final S shard;
    private State state = State.LOADING;
    private long endOffset;

    HostedShard(
            Host host,
            HostedReplicas replicas,
            CoordinatorRules rules,
            Duration commitTimeout,
            TopicPartition partition,
            int leaderEpoch,
            Function<ShardContext, S> factory) {
        this.host = host;
        this.replicas = replicas;
        this.rules = rules;
        this.commitTimeout = commitTimeout;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.ids = host.random("coordinator-ids");
        this.shard = factory.apply(this);
    }

    /** Replays the log up to its present end. */
    void load() {
        ReplicaStatus replica = replicas.view(partition).orElse(null);
        if (replica != null) {
            endOffset = replica.logEndOffset();
            loadFrom(replica.logStartOffset());
        }
    }

    private void loadFrom(long offset) {
        if (state != State.LOADING) {
            return;
        }
        if (offset >= endOffset) {
            whenCommitted(this::loaded);
            return;
        }
        long next = Math.min(offset + SLICE, endOffset);
        long behind = offset;
        for (ByteBuffer batches : replicas.batches(partition, offset, next)) {
            for (RecordBatch batch : RecordBatch.split(batches)) {
                if (batch.isControl()) {
                    shard.transactionEnded(
                            batch.producerId(), TransactionMarker.in(batch).isCommit());
                } else {
                    batch.records().forEach(record -> replay(record, batch));
                }
                behind = batch.lastOffset() + 1;
            }
        }
        long reached = Math.max(next, behind);
        host.execute(() -> loadFrom(reached));
    }

    private void replay(LogRecord record, RecordBatch batch) {
        try {
            CoordinatorRecord content = new CoordinatorRecord(Objects.requireNonNull(record.key()), record.value());
            if (batch.isTransactional()) {
                shard.replayInTransaction(content, batch.producerId());
            } else {
                shard.replay(content);
            }
        } catch (RuntimeException e) {
            host.defect(new IllegalStateException(
                    "record " + record.offset() + " of " + partition + " cannot be applied by its coordinator", e));
        }
    }

    private void loaded(ErrorCode error) {
        if (state != State.LOADING) {
            return;
        }
        if (error == ErrorCode.NONE) {
            state = State.ACTIVE;
            host.journal()
                    .record(
                            "coordinator-began",
                            "topicPartition=" + partition + " leaderEpoch=" + leaderEpoch + " logEndOffset="
                                    + endOffset);
            shard.begin();
        } else {
            host.timers().schedule(RETRY_PAUSE, () -> whenCommitted(this::loaded));
        }
    }

    /** Stops the shard: it can no longer append records. */
    void end() {
        boolean wasActive = state == State.ACTIVE;
        state = State.OVER;
        if (wasActive) {
            host.execute(shard::end);
        }
    }

    /** {@return whether the shard is loaded, and this broker still leads its partition} */
    boolean isActive() {
        return state == State.ACTIVE;
    }

    S shard() {
        return shard;
    }

    @Override
    public CoordinatorRules rules() {
        return rules;
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public ErrorCode append(List<CoordinatorRecord> records) {
        return append(records, new RecordBatchBuilder());
    }

    @Override
    public ErrorCode appendInTransaction(List<CoordinatorRecord> records, long producerId, short producerEpoch) {
        return append(
                records,
                new RecordBatchBuilder()
                        .producer(producerId, producerEpoch, RecordBatch.NO_SEQUENCE)
                        .transactional());
    }

    private ErrorCode append(List<CoordinatorRecord> records, RecordBatchBuilder batch) {
        long now = host.clock().wallMillis();
        records.forEach(record -> batch.add(now, record.key(), record.value(), List.of()));
        return append(ProducedBatch.ofCoordinator(batch.build()));
    }

    /** Ends a producer's transaction in the shard's partition. */
    void endTransaction(TransactionMarker marker, long producerId, short producerEpoch, Consumer<ErrorCode> answer) {
        ErrorCode error =
                append(marker.batch(producerId, producerEpoch, host.clock().wallMillis()));
        if (error != ErrorCode.NONE) {
            answer.accept(error);
            return;
        }
        if (isActive()) {
            shard.transactionEnded(producerId, marker.isCommit());
        }
        whenCommitted(answer);
    }

    private ErrorCode append(ProducedBatch batch) {
        if (state != State.ACTIVE) {
            return ErrorCode.NOT_COORDINATOR;
        }
        ErrorCode[] error = {ErrorCode.NONE};
        replicas.appender()
                .append(partition, batch, ReplicaAppender.ACKS_ALL)
                .match(
                        appended -> endOffset = appended.appended().lastOffset() + 1,
                        refused -> error[0] = asCoordinator(refused.error()));
        return error[0];
    }

    @Override
    public void whenCommitted(Consumer<ErrorCode> task) {
        if (rules.awaitCommit()) {
            new PendingCommit(task).await();
        } else {
            task.accept(ErrorCode.NONE);
        }
    }

    @Override
    public void replaceLog(BooleanSupplier appendState) {
        long replacedEnd = endOffset;
        if (appendState.getAsBoolean()) {
            whenCommitted(error -> {
                if (error == ErrorCode.NONE) {
                    schedule(Duration.ZERO, () -> replicas.deleter().deleteForBroker(partition, replacedEnd));
                }
            });
        }
    }

    /** Returns the error for a client of the coordinator, if the partition has returned this error. */
    private static ErrorCode asCoordinator(ErrorCode error) {
        return switch (error) {
            // All in-sync replicas have the records, although there are fewer replicas than min.insync.replicas now.
            // Before the append there were enough.
            case NONE, NOT_ENOUGH_REPLICAS_AFTER_APPEND -> ErrorCode.NONE;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> ErrorCode.NOT_COORDINATOR;
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> ErrorCode.UNKNOWN_SERVER_ERROR;
            default -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
        };
    }

    @Override
    public Timers.Timer schedule(Duration delay, Runnable task) {
        return host.timers().schedule(delay, () -> {
            if (state == State.ACTIVE) {
                task.run();
            }
        });
    }

    @Override
    public long wallMillis() {
        return host.clock().wallMillis();
    }

    @Override
    public void journal(String kind, String detail) {
        host.journal().record(kind, detail);
    }

    @Override
    public String newId() {
        return new UUID(ids.nextLong(), ids.nextLong()).toString();
    }

    private enum State {
        LOADING,
        ACTIVE,
        OVER
    }

    /** Waits until the records are replicated, or until the timeout. */
    private final class PendingCommit {

        private final Consumer<ErrorCode> task;
        private boolean isDone;
        private Timers.@Nullable Timer limit;

        PendingCommit(Consumer<ErrorCode> task) {
            this.task = task;
        }

        void await() {
            Runnable giveUp = replicas.appender().awaitReplication(partition, leaderEpoch, endOffset, this::done);
            if (!isDone) {
                limit = host.timers().schedule(commitTimeout, () -> {
                    giveUp.run();
                    done(ErrorCode.REQUEST_TIMED_OUT);
                });
            }
        }

        private void done(ErrorCode error) {
            isDone = true;
            if (limit != null) {
                limit.cancel();
            }
            task.accept(asCoordinator(error));
        }
    }
}

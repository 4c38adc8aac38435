package io.embeddedcluster.internal.kafka.coordinator;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Everything outside of a {@link CoordinatorShard} that the shard may use. */
public interface ShardContext {

    /**
     * Appends all records to the shard's partition, or none. The shard must apply them itself, and may answer clients only after {@link
     * #whenCommitted}.
     *
     * @return NONE, or the error for the client
     */
    ErrorCode append(List<CoordinatorRecord> records);

    /**
     * As above, but the records take effect when the producer's transaction is committed.
     *
     * @return NONE, or the error for the client
     */
    ErrorCode appendInTransaction(List<CoordinatorRecord> records, long producerId, short producerEpoch);

    /** {@return the rules for the shard's decisions} */
    CoordinatorRules rules();

    /** {@return the leader epoch of the shard's partition; the coordinator sends it to other brokers, so that they can reject a former coordinator} */
    int leaderEpoch();

    /**
     * Runs the task when all records appended so far are committed. Answers to reads wait for this too. So no change of the leader can undo
     * what a client has learned.
     *
     * @param task gets NONE, or the error for the client if the records may not be committed
     */
    void whenCommitted(Consumer<ErrorCode> task);

    /**
     * Appends records, applies them to the shard's state, and answers when they are committed.
     *
     * @param apply runs if the records are appended
     * @param answer gets NONE when the records are committed, or the error
     * @return whether the records are appended
     */
    default boolean write(List<CoordinatorRecord> records, Runnable apply, Consumer<ErrorCode> answer) {
        ErrorCode error = records.isEmpty() ? ErrorCode.NONE : append(records);
        if (error == ErrorCode.NONE) {
            apply.run();
            whenCommitted(answer);
        } else {
            answer.accept(error);
        }
        return error == ErrorCode.NONE;
    }

    /**
     * Deletes all present records of the shard's partition, as soon as the records that replace them are committed.
     *
     * @param appendState appends the whole state of the shard, and returns whether it could
     */
    void replaceLog(BooleanSupplier appendState);

    /** Runs the task after a delay, unless the shard has ended by then. */
    Timers.Timer schedule(Duration delay, Runnable task);

    /** {@return the wall-clock time, in milliseconds since 1970} */
    long wallMillis();

    /** Writes an entry into the journal. */
    void journal(String kind, String detail);

    /** {@return a new random id in the form of a UUID} */
    String newId();
}

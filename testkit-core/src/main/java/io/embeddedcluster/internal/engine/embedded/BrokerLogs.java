package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import io.embeddedcluster.internal.judge.check.LogContent;
import io.embeddedcluster.internal.judge.check.ReplicaLog;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.ReplicaStatus;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the logs of replicas, for users and for checks. Threading: any thread but an event loop. */
final class BrokerLogs {

    private final EmbeddedNodes running;

    BrokerLogs(EmbeddedNodes running) {
        this.running = running;
    }

    /**
     * Returns the committed records of a partition. Empty if this broker does not lead the partition in this leader epoch or a later one,
     * or does not know all committed records yet.
     *
     * @throws EngineException if this part of the log is damaged
     */
    Optional<List<StoredBatch>> committedRecords(int broker, TopicPartition partition, int leaderEpoch) {
        return batches(
                        broker,
                        partition,
                        replica -> Optional.of(Extent.upTo(replica.highWatermark()))
                                .filter(committed -> replica.isSettledLeader(leaderEpoch)))
                .map(committed -> {
                    if (!committed.content().damage().isEmpty()) {
                        throw new EngineException("cannot read " + partition + " on broker-" + broker + ": the log has "
                                + committed.content().damage().get(0));
                    }
                    return StoredBatch.from(
                            committed.start(),
                            StoredBatch.before(
                                    committed.end(), committed.content().batches()));
                });
    }

    /**
     * Returns the log of a replica that leads or is about to lead, up to the end of the records that clients may know to be committed.
     * Empty if the broker does not answer or has no such log.
     */
    Optional<ReplicaLog> leaderLog(int broker, TopicPartition partition) {
        return log(broker, partition, replica -> Optional.of(Extent.upTo(replica.promisedEnd())));
    }

    /**
     * Returns the whole log of a replica. This includes records that the replica does not yet know to be committed, because they may be
     * damaged, too. Empty if the broker does not answer or has no such log.
     */
    Optional<ReplicaLog> followerLog(int broker, TopicPartition partition) {
        return log(
                broker, partition, replica -> Optional.of(new Extent(replica.highWatermark(), replica.logEndOffset())));
    }

    /** {@return all batches of a replica that leads or is about to lead, even if they are not committed; empty as for {@link #leaderLog}} */
    Optional<LogPart> wholeLeaderLog(int broker, TopicPartition partition) {
        return batches(
                broker, partition, replica -> Optional.of(new Extent(replica.promisedEnd(), replica.logEndOffset())));
    }

    private Optional<ReplicaLog> log(
            int broker, TopicPartition partition, Function<ReplicaStatus, Optional<Extent>> extent) {
        return batches(broker, partition, extent).map(log -> ReplicaLog.of(broker, log.end(), log.content()));
    }

    // Batches in a log never change. So only the search for them needs the event loop.
    private Optional<LogPart> batches(
            int broker, TopicPartition partition, Function<ReplicaStatus, Optional<Extent>> extent) {
        return running.broker(broker)
                .ask(
                        "read its log of " + partition,
                        program -> program.node()
                                .replica(partition)
                                .flatMap(replica -> extent.apply(replica)
                                        .map(part -> new Pieces(
                                                replica.logStartOffset(),
                                                part.committed(),
                                                program.node().batches(partition, 0, part.end()),
                                                replica.acknowledgesAlone()))))
                .flatMap(answer -> answer)
                .map(pieces -> new LogPart(
                        pieces.start(), pieces.end(), LogContent.read(pieces.bytes()), pieces.acknowledgesAlone()));
    }

    /**
     * The part of a log to read.
     *
     * @param committed the end of the records that count as committed; exclusive
     * @param end the end of the part; exclusive
     */
    private record Extent(long committed, long end) {

        static Extent upTo(long committed) {
            return new Extent(committed, committed);
        }
    }

    /**
     * The bytes of this part of a log.
     *
     * @param end the end of the records that count as committed; exclusive
     */
    private record Pieces(long start, long end, List<ByteBuffer> bytes, boolean acknowledgesAlone) {}

    /**
     * The batches of this part of a log.
     *
     * @param start the log start offset
     * @param end the end of the records that count as committed; exclusive
     * @param acknowledgesAlone as in {@link ReplicaStatus}
     */
    record LogPart(long start, long end, LogContent content, boolean acknowledgesAlone) {}
}

package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.log.AbortedTransaction;
import io.embeddedcluster.internal.kafka.log.EpochEnd;
import io.embeddedcluster.internal.kafka.log.LogRead;
import io.embeddedcluster.internal.kafka.log.PartitionLog;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.record.RecordFormatException;
import io.embeddedcluster.internal.kafka.replica.FetchVerdict;
import io.embeddedcluster.internal.kafka.replica.FoundOffset;
import io.embeddedcluster.internal.kafka.replica.LeaderReplica;
import io.embeddedcluster.internal.kafka.replica.OffsetQuery;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replica.Replica;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the replicas on this broker for followers and consumers. */
public final class ReplicaReader {

    private final Host host;
    private final Supplier<MetadataImage> image;
    private final BrokerRules rules;
    private final HostedReplicas replicas;
    private final EffectRunner effects;
    private final ReplicaThrottles throttles;
    private final RackAwareReplicaSelector replicaSelector;

    ReplicaReader(
            Host host,
            Supplier<MetadataImage> image,
            BrokerRules rules,
            HostedReplicas replicas,
            EffectRunner effects,
            ReplicaThrottles throttles,
            RackAwareReplicaSelector replicaSelector) {
        this.host = host;
        this.image = image;
        this.rules = rules;
        this.replicas = replicas;
        this.effects = effects;
        this.throttles = throttles;
        this.replicaSelector = replicaSelector;
    }

    /**
     * Returns a reader for the partitions of one Fetch.
     *
     * @param isNew whether the request has just arrived; a follower's progress is then taken in
     */
    public PartitionReader forFetch(FetchParams params, boolean isNew) {
        return new PartitionReader(params, isNew);
    }

    /** {@return whether the records that followers get from this partition count for the replication quota} */
    public boolean isThrottled(TopicPartition topicPartition) {
        HostedReplica hosted = replicas.lookup(topicPartition).replicaOrNull();
        return hosted != null && throttles.isThrottledLeader(hosted);
    }

    /** Counts a response to a follower, with the length of its {@linkplain #isThrottled throttled} records. */
    public void countResponse(long throttledBytes) {
        throttles.countSent(throttledBytes);
    }

    /**
     * Checks the broker epoch of a follower. After a restart, a follower may have fewer records than before, so its older requests must not
     * count.
     *
     * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-903%3A+Replicas+with+stale+broker+epoch+should+not+be+allowed+to+join+the+ISR KIP-903
     */
    private ErrorCode checkBrokerEpoch(FetchParams params) {
        BrokerRegistration known = image.get().brokers().get(params.replicaId());
        if (known == null || params.replicaEpoch() == -1 || params.replicaEpoch() == known.brokerEpoch()) {
            return ErrorCode.NONE;
        }
        return params.replicaEpoch() < known.brokerEpoch()
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : ErrorCode.UNKNOWN_LEADER_EPOCH;
    }

    /**
     * Looks up an offset for ListOffsets.
     *
     * @param currentLeaderEpoch the leader epoch that the client knows, -1 for none
     * @param isFromConsumer whether to hide records beyond the high watermark
     * @param isReadCommitted whether to hide records beyond the last stable offset
     * @param needsLeader whether only the leader may answer
     */
    public FoundOffset offsetFor(
            TopicPartition topicPartition,
            OffsetQuery query,
            int currentLeaderEpoch,
            boolean isFromConsumer,
            boolean isReadCommitted,
            boolean needsLeader) {
        HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
        HostedReplica hosted = lookup.replicaOrNull();
        if (hosted == null) {
            return FoundOffset.refused(lookup.error());
        }
        ErrorCode error = hosted.replica().checkLeaderEpoch(currentLeaderEpoch, needsLeader);
        if (error != ErrorCode.NONE) {
            return FoundOffset.refused(error);
        }
        try {
            return query.find(hosted.log(), hosted.replica(), isFromConsumer, isReadCommitted);
        } catch (RecordFormatException e) {
            host.journal().record("offset-lookup-failed", "topicPartition=" + topicPartition + " " + e.getMessage());
            return FoundOffset.refused(e.error());
        }
    }

    /** Returns the producers of a partition. Followers know them, too. */
    public ActiveProducers producersOf(TopicPartition topicPartition) {
        HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
        HostedReplica hosted = lookup.replicaOrNull();
        return hosted == null
                ? ActiveProducers.refused(lookup.error())
                : new ActiveProducers(ErrorCode.NONE, hosted.log().producers().active());
    }

    /** Returns the end of a leader epoch, for OffsetForLeaderEpoch. */
    public Replica.EpochEndAnswer endOfEpoch(TopicPartition topicPartition, int currentLeaderEpoch, int leaderEpoch) {
        HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
        HostedReplica hosted = lookup.replicaOrNull();
        return hosted == null
                ? new Replica.EpochEndAnswer(lookup.error(), EpochEnd.UNKNOWN)
                : hosted.replica().offsetForLeaderEpoch(currentLeaderEpoch, leaderEpoch);
    }

    /** Reads the partitions of one Fetch, one after the other. Valid only until the current task of the event loop ends. */
    public final class PartitionReader {

        private final FetchParams params;
        private final boolean isNew;
        private final ErrorCode brokerEpochError;
        private final long nowMillis;

        private PartitionReader(FetchParams params, boolean isNew) {
            this.params = params;
            this.isNew = isNew;
            brokerEpochError = checkBrokerEpoch(params);
            nowMillis = host.clock().millis();
        }

        /**
         * Reads one partition for a Fetch.
         *
         * @param topicId the topic id in the request; zero if the request has the topic's name
         * @param maxBytes the maximum length of the records
         * @param atLeastOneBatch whether to return the first batch even if it is longer than {@code maxBytes}
         */
        public ReplicaRead read(
                TopicPartition topicPartition,
                Uuid topicId,
                PartitionFetch fetch,
                int maxBytes,
                boolean atLeastOneBatch) {
            HostedReplicas.Lookup lookup = replicas.lookup(topicPartition);
            HostedReplica hosted = lookup.replicaOrNull();
            if (hosted == null) {
                return ReplicaRead.refused(lookup.error());
            }
            if (!hosted.hasTopicId(topicId)) {
                return ReplicaRead.refused(ErrorCode.INCONSISTENT_TOPIC_ID);
            }
            ErrorCode error = hosted.replica().checkLeaderEpoch(fetch.currentLeaderEpoch(), params.needsLeader());
            if (error != ErrorCode.NONE) {
                return ReplicaRead.refused(error);
            }
            Optional<Integer> preferred = replicaSelector.find(params, hosted, fetch.fetchOffset());
            if (preferred.isPresent()) {
                long highWatermark = hosted.replica().highWatermark();
                return ReplicaRead.redirected(
                        preferred.get(),
                        highWatermark,
                        hosted.log().transactions().lastStableOffset(highWatermark),
                        hosted.log().startOffset());
            }
            Optional<ReplicaRead> refused =
                    isNew && params.isFromFollower() ? updateProgress(hosted, fetch) : findDivergence(hosted, fetch);
            return refused.isPresent() ? refused.get() : readRecords(hosted, fetch, maxBytes, atLeastOneBatch);
        }

        /** {@return the time of this read} */
        public long nowMillis() {
            return nowMillis;
        }

        /**
         * Lets a session leave out a partition that this reader has just read, until the partition changes.
         *
         * @return empty unless the fetcher is an idle follower
         */
        public Optional<IdleFollower> leaveOut(
                TopicPartition topicPartition, PartitionFetch fetch, IdleFollower.Session session) {
            HostedReplica hosted = replicas.lookup(topicPartition).replicaOrNull();
            LeaderReplica leader =
                    hosted == null ? null : hosted.replica().leader().orElse(null);
            if (hosted == null || leader == null || !leader.isIdle(params.replicaId(), fetch.asFollower())) {
                return Optional.empty();
            }
            IdleFollower idle = new IdleFollower(leader, params.replicaId(), fetch.asFollower(), session);
            hosted.addIdle(params.replicaId(), idle);
            return Optional.of(idle);
        }

        private Optional<ReplicaRead> updateProgress(HostedReplica hosted, PartitionFetch fetch) {
            hosted.wakeFollower(params.replicaId()); // in case it is idle in another session
            LeaderReplica leader = hosted.replica().leader().orElse(null);
            if (brokerEpochError != ErrorCode.NONE || leader == null) {
                return Optional.of(
                        ReplicaRead.refused(leader == null ? ErrorCode.NOT_LEADER_OR_FOLLOWER : brokerEpochError));
            }
            FetchVerdict verdict = leader.onFollowerFetch(params.replicaId(), fetch.asFollower(), nowMillis);
            return verdict.fold(
                    refused -> Optional.of(ReplicaRead.refused(refused.error())),
                    diverging -> Optional.of(diverging(hosted, diverging.end())),
                    accepted -> {
                        effects.run(hosted, accepted.effects());
                        return Optional.empty();
                    });
        }

        private Optional<ReplicaRead> findDivergence(HostedReplica hosted, PartitionFetch fetch) {
            if (fetch.lastFetchedEpoch() < 0) {
                return Optional.empty();
            }
            PartitionLog log = hosted.log();
            EpochEnd end = log.endOffsetFor(fetch.lastFetchedEpoch());
            if (end.isUnknown() || fetch.fetchOffset() < log.startOffset()) {
                return Optional.of(ReplicaRead.refused(ErrorCode.OFFSET_OUT_OF_RANGE));
            }
            return rules.hasDiverged(fetch.lastFetchedEpoch(), fetch.fetchOffset(), end.leaderEpoch(), end.endOffset())
                    ? Optional.of(diverging(hosted, end))
                    : Optional.empty();
        }

        private static ReplicaRead diverging(HostedReplica hosted, EpochEnd end) {
            return ReplicaRead.diverging(
                    end, hosted.replica().highWatermark(), hosted.log().startOffset());
        }

        private ReplicaRead readRecords(
                HostedReplica hosted, PartitionFetch fetch, int maxBytes, boolean atLeastOneBatch) {
            PartitionLog log = hosted.log();
            long highWatermark = hosted.replica().highWatermark();
            long lastStableOffset = log.transactions().lastStableOffset(highWatermark);
            long limit = params.readsToLogEnd()
                    ? log.endOffset()
                    : params.isReadCommitted()
                            ? rules.stableEnd(lastStableOffset, highWatermark)
                            : rules.readableEnd(highWatermark, log.endOffset());
            if (maxBytes < 0 && fetch.fetchOffset() >= log.startOffset() && fetch.fetchOffset() < limit) {
                // Observed: broker 4.4 answers a negative size with this error if there are records to read.
                return ReplicaRead.refused(ErrorCode.UNKNOWN_SERVER_ERROR);
            }
            long start = params.readsToLogEnd() ? fetch.fetchOffset() : rules.readableStart(fetch.fetchOffset(), limit);
            LogRead read = log.read(start, maxBytes, limit, atLeastOneBatch);
            if (read.error() != ErrorCode.NONE) {
                return ReplicaRead.refused(read.error());
            }
            if (params.isFromFollower() && throttles.holdsBack(hosted, params.replicaId())) {
                read = LogRead.nothingAt(start);
            }
            List<AbortedTransaction> aborted = params.isReadCommitted()
                    ? log.transactions().abortedBetween(fetch.fetchOffset(), read.nextOffset())
                    : List.of();
            return new ReplicaRead(
                    ErrorCode.NONE,
                    read,
                    highWatermark,
                    lastStableOffset,
                    rules.namesAbortedTransactions(!aborted.isEmpty()) ? aborted : List.of(),
                    log.startOffset(),
                    EpochEnd.UNKNOWN,
                    ReplicaRead.NO_PREFERRED_REPLICA);
        }
    }
}

package io.embeddedcluster.internal.kafka.handler.records;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replication.FetchParams;
import io.embeddedcluster.internal.kafka.replication.IdleFollower;
import io.embeddedcluster.internal.kafka.replication.ReplicaRead;
import io.embeddedcluster.internal.kafka.replication.ReplicaReader;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The partitions to read for one Fetch request, which depend on its fetch session.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-227%3A+Introduce+Incremental+FetchRequests+to+Increase+Partition+Scalability
 *     KIP-227
 */
sealed interface FetchContext {

    /** Passes each partition with its parameters to the action, in the order in which to read them. Leaves out idle partitions. */
    void forEach(BiConsumer<FetchKey, PartitionFetch> action);

    /** {@return whether an earlier response in this session found the topic by its id} */
    default boolean hasKnown(FetchKey key) {
        return false;
    }

    /** {@return whether the last response had the same content for the partition, so that this response can leave it out} */
    default boolean isKnown(FetchKey key, ReplicaRead read) {
        return false;
    }

    /** {@return whether the session leaves out partitions because the fetcher is their {@link IdleFollower}} */
    default boolean hasIdle() {
        return false;
    }

    /** Wakes the idle partitions whose metadata has changed since the last request. Other brokers or parameters wake all of them. */
    default void wakeIdleIfChanged(MetadataImage image, FetchParams params) {}

    /** Takes the idle partitions out of the list, after the first read of a follower's request. */
    default void removeIdleFrom(List<WantedPartition> wanted, ReplicaReader.PartitionReader reader) {}

    /** Puts the idle partitions that have changed since then into the list. Returns whether there are any. */
    default boolean moveWokenTo(List<WantedPartition> wanted) {
        return false;
    }

    /** Returns the response. The answers contain no partition that {@link #isKnown} allows to leave out. */
    FetchResponse respond(Map<FetchKey, FetchResponse.PartitionData> answers);

    /** Returns the response for a client that exceeds a quota. It contains no partition, and opens no session. */
    default FetchResponse respondThrottled() {
        return respond(Map.of());
    }

    /** The request does not fit its session. No partition is read. */
    record Refused(ErrorCode error) implements FetchContext {

        @Override
        public void forEach(BiConsumer<FetchKey, PartitionFetch> action) {
            // There are no partitions.
        }

        @Override
        public FetchResponse respond(Map<FetchKey, FetchResponse.PartitionData> answers) {
            return FetchResponses.of(error, 0, Map.of());
        }
    }

    /** A request without a session. */
    record Sessionless(Map<FetchKey, PartitionFetch> fetches) implements FetchContext {

        @Override
        public void forEach(BiConsumer<FetchKey, PartitionFetch> action) {
            fetches.forEach(action);
        }

        @Override
        public FetchResponse respond(Map<FetchKey, FetchResponse.PartitionData> answers) {
            return FetchResponses.of(ErrorCode.NONE, 0, answers);
        }
    }

    /** A full request that asks for a new session. The response opens the session if there is room. */
    record Full(Map<FetchKey, PartitionFetch> fetches, FetchSessions sessions, boolean privileged, boolean usesTopicIds)
            implements FetchContext {

        @Override
        public void forEach(BiConsumer<FetchKey, PartitionFetch> action) {
            fetches.forEach(action);
        }

        @Override
        public FetchResponse respond(Map<FetchKey, FetchResponse.PartitionData> answers) {
            int sessionId = sessions.open(privileged, usesTopicIds, fetches, answers);
            return FetchResponses.of(ErrorCode.NONE, sessionId, answers);
        }

        @Override
        public FetchResponse respondThrottled() {
            return FetchResponses.of(ErrorCode.NONE, 0, Map.of());
        }
    }

    /** A request within a session. The response contains only changes. */
    record Incremental(FetchSession session, int epochOfResponse) implements FetchContext {

        @Override
        public void forEach(BiConsumer<FetchKey, PartitionFetch> action) {
            session.forEach(action);
        }

        @Override
        public boolean hasKnown(FetchKey key) {
            return session.hasKnown(key);
        }

        @Override
        public boolean isKnown(FetchKey key, ReplicaRead read) {
            return session.isKnown(key, read);
        }

        @Override
        public boolean hasIdle() {
            return session.hasIdle();
        }

        @Override
        public void wakeIdleIfChanged(MetadataImage image, FetchParams params) {
            session.wakeIdleIfChanged(image, params);
        }

        @Override
        public void removeIdleFrom(List<WantedPartition> wanted, ReplicaReader.PartitionReader reader) {
            session.removeIdleFrom(wanted, reader);
        }

        @Override
        public boolean moveWokenTo(List<WantedPartition> wanted) {
            return session.epoch() == epochOfResponse && session.moveWokenTo(wanted);
        }

        @Override
        public FetchResponse respond(Map<FetchKey, FetchResponse.PartitionData> answers) {
            if (session.epoch() != epochOfResponse) {
                return FetchResponses.of(ErrorCode.INVALID_FETCH_SESSION_EPOCH, session.id(), Map.of());
            }
            session.sent(answers);
            return FetchResponses.of(ErrorCode.NONE, session.id(), answers);
        }
    }
}

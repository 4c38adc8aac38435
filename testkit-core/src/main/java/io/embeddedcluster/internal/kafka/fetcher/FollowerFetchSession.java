package io.embeddedcluster.internal.kafka.fetcher;

import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.wire.message.FetchRequest;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The follower's side of its fetch session with one leader. A request contains only the partitions that have changed since the last
 * request.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-227%3A+Introduce+Incremental+FetchRequests+to+Increase+Partition+Scalability KIP-227
 */
final class FollowerFetchSession {

    private static final int NONE = 0;
    private static final int INITIAL_EPOCH = 0;

    private final Set<TopicIdPartition> leaving = new LinkedHashSet<>();
    private Map<TopicIdPartition, RequestedPartition> partitions = new LinkedHashMap<>();
    private int id = NONE;
    private int nextEpoch = INITIAL_EPOCH;
    private boolean refused;

    /** {@return whether the leader has refused the last new session, because it has too many} */
    boolean isRefused() {
        return refused;
    }

    /** {@return whether the next request opens a new session} */
    boolean isFull() {
        return nextEpoch == INITIAL_EPOCH;
    }

    /** {@return the partitions of the last request, including those that it did not name} */
    Map<TopicIdPartition, RequestedPartition> partitions() {
        return partitions;
    }

    /** Takes the partition out of the session with the next request, unless this request names it again. */
    void forget(TopicIdPartition key) {
        if (partitions.containsKey(key)) {
            leaving.add(key);
        }
    }

    /**
     * Returns the next request. The caller sets the fields that are not about partitions.
     *
     * @param changed the partitions that may have changed since the last request; all partitions if the request {@linkplain #isFull is full}
     * @param isLastOpen whether the last request still waits for its answer, and so needs its {@link #partitions} as they are
     */
    FetchRequest next(List<FollowedPartition> changed, boolean isLastOpen) {
        FetchRequest request = new FetchRequest().sessionId(id).sessionEpoch(nextEpoch);
        if (isFull()) {
            partitions = new LinkedHashMap<>();
            leaving.clear();
        } else if (isLastOpen) {
            partitions = new LinkedHashMap<>(partitions);
        }
        for (FollowedPartition partition : changed) {
            PartitionFetch fetch = partition.request();
            RequestedPartition last = partitions.put(partition.key(), new RequestedPartition(partition, fetch));
            if (last == null || !last.fetch().equals(fetch)) {
                add(request, partition.key(), fetch);
            }
            leaving.remove(partition.key());
        }
        if (!leaving.isEmpty()) {
            partitions.keySet().stream().filter(leaving::contains).forEach(key -> forget(request, key));
            leaving.forEach(partitions::remove);
            leaving.clear();
        }
        if (!isFull()) {
            nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        }
        return request;
    }

    /** The leader has answered, without an error for the whole request. */
    void answered(int sessionId) {
        if (isFull()) {
            id = sessionId;
            refused = sessionId == NONE;
            nextEpoch = sessionId == NONE ? INITIAL_EPOCH : 1;
        }
    }

    /** Begins a new session, because the leader does not know this one, or the connection is lost. */
    void reset() {
        nextEpoch = INITIAL_EPOCH;
    }

    /** Lets go of the partitions, so that their logs do not stay in memory while the other end still has the connection. */
    void end() {
        partitions = new LinkedHashMap<>();
    }

    private static void forget(FetchRequest request, TopicIdPartition key) {
        List<FetchRequest.ForgottenTopic> topics = request.forgottenTopicsData();
        FetchRequest.ForgottenTopic last = topics.isEmpty() ? null : topics.get(topics.size() - 1);
        if (last == null || !last.topicId().equals(key.topicId())) {
            last = new FetchRequest.ForgottenTopic().topicId(key.topicId());
            topics.add(last);
        }
        last.partitions().add(key.partition());
    }

    private static void add(FetchRequest request, TopicIdPartition key, PartitionFetch fetch) {
        topic(request, key.topicId())
                .partitions()
                .add(new FetchRequest.FetchPartition()
                        .partition(key.partition())
                        .currentLeaderEpoch(fetch.currentLeaderEpoch())
                        .fetchOffset(fetch.fetchOffset())
                        .lastFetchedEpoch(fetch.lastFetchedEpoch())
                        .logStartOffset(fetch.logStartOffset())
                        .partitionMaxBytes(fetch.maxBytes())
                        .highWatermark(fetch.highWatermark()));
    }

    private static FetchRequest.FetchTopic topic(FetchRequest request, Uuid topicId) {
        List<FetchRequest.FetchTopic> topics = request.topics();
        FetchRequest.FetchTopic last = topics.isEmpty() ? null : topics.get(topics.size() - 1);
        if (last == null || !last.topicId().equals(topicId)) {
            last = new FetchRequest.FetchTopic().topicId(topicId);
            topics.add(last);
        }
        return last;
    }
}

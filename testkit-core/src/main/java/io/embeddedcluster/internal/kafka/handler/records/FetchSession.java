package io.embeddedcluster.internal.kafka.handler.records;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replica.PartitionFetch;
import io.embeddedcluster.internal.kafka.replication.FetchParams;
import io.embeddedcluster.internal.kafka.replication.IdleFollower;
import io.embeddedcluster.internal.kafka.replication.ReplicaRead;
import io.embeddedcluster.internal.kafka.replication.ReplicaReader;
import io.embeddedcluster.internal.kafka.wire.message.FetchResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one fetcher between its requests: its partitions, and the last response for each of them.
 *
 * <p>A partition is <em>idle</em> while the fetcher is its {@link IdleFollower}. Requests read only the other partitions, which are
 * <em>awake</em>.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-227%3A+Introduce+Incremental+FetchRequests+to+Increase+Partition+Scalability
 *     KIP-227
 */
final class FetchSession {

    private final int id;
    private final boolean privileged;
    private final boolean usesTopicIds;
    private final long createdMillis;
    private final LinkedHashMap<FetchKey, CachedPartition> partitions = new LinkedHashMap<>();

    /** In the order in which to read them. */
    private final TreeSet<CachedPartition> awake = new TreeSet<>();

    /** The partitions that have woken since the present request arrived. */
    private final List<WantedPartition> woken = new ArrayList<>();

    private long nextPosition;
    private MetadataImage lastImage = MetadataImage.EMPTY;
    private @Nullable FetchParams lastParams;
    private long lastReadMillis;
    private long lastUsedMillis;
    private int epoch;

    FetchSession(int id, boolean privileged, boolean usesTopicIds, long nowMillis) {
        this.id = id;
        this.privileged = privileged;
        this.usesTopicIds = usesTopicIds;
        this.createdMillis = nowMillis;
        this.lastUsedMillis = nowMillis;
        this.epoch = 1;
    }

    int id() {
        return id;
    }

    int epoch() {
        return epoch;
    }

    /** {@return whether the session belongs to a follower} */
    boolean isPrivileged() {
        return privileged;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    long createdMillis() {
        return createdMillis;
    }

    long lastUsedMillis() {
        return lastUsedMillis;
    }

    /** {@return the partitions of the session; a view} */
    Set<FetchKey> keys() {
        return Collections.unmodifiableSet(partitions.keySet());
    }

    int size() {
        return partitions.size();
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    void touch(long nowMillis) {
        lastUsedMillis = nowMillis;
    }

    /** Increases the epoch. After the maximum it continues with 1, because 0 has another meaning. */
    void advanceEpoch() {
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    /** Adds, changes and removes partitions as an incremental request says. */
    void update(Map<FetchKey, PartitionFetch> requested, List<FetchKey> forgotten) {
        requested.forEach((key, fetch) -> {
            CachedPartition known = partitions.get(key);
            if (known == null) {
                add(key, fetch);
            } else {
                known.wake();
                known.fetch = fetch;
            }
        });
        for (FetchKey key : forgotten) {
            CachedPartition known = partitions.remove(key);
            if (known != null) {
                known.wake();
                awake.remove(known);
            }
        }
    }

    /** Adds a partition with its answer in the response that opens the session. */
    void remember(FetchKey key, PartitionFetch fetch, FetchResponse.PartitionData answer) {
        add(key, fetch).sent(answer);
    }

    private CachedPartition add(FetchKey key, PartitionFetch fetch) {
        CachedPartition cached = new CachedPartition(key, fetch);
        partitions.put(key, cached);
        cached.moveToEnd();
        return cached;
    }

    /** Passes each partition that is awake to the action of a new request. */
    void forEach(BiConsumer<FetchKey, PartitionFetch> action) {
        woken.clear();
        for (CachedPartition cached : awake) {
            action.accept(cached.key, cached.fetch);
        }
    }

    boolean hasIdle() {
        return awake.size() < partitions.size();
    }

    @SuppressWarnings("ReferenceEquality") // most requests meet the same object
    void wakeIdleIfChanged(MetadataImage image, FetchParams params) {
        if (image == lastImage && params.equals(lastParams)) {
            return;
        }
        if (params.equals(lastParams)
                && image.brokers().equals(lastImage.brokers())
                && image.configs().brokers().equals(lastImage.configs().brokers())) {
            image.topicsChangedSince(lastImage)
                    .forEach(name -> lastImage.topic(name).ifPresent(this::wake));
        } else {
            partitions.values().forEach(CachedPartition::wake);
        }
        lastImage = image;
        lastParams = params;
    }

    private void wake(TopicImage topic) {
        for (int number = 0; number < topic.partitions().size(); number++) {
            CachedPartition cached = partitions.get(
                    usesTopicIds
                            ? new FetchKey("", topic.topicId(), number)
                            : new FetchKey(topic.name(), Uuid.ZERO, number));
            if (cached != null) {
                cached.wake();
            }
        }
    }

    void removeIdleFrom(List<WantedPartition> wanted, ReplicaReader.PartitionReader reader) {
        lastReadMillis = reader.nowMillis();
        wanted.removeIf(one -> isKnown(one.key, one.read)
                && !one.fetch.lacksLogStart(one.read.logStartOffset())
                && cached(one).becomesIdle(one, reader));
    }

    boolean moveWokenTo(List<WantedPartition> wanted) {
        if (woken.isEmpty()) {
            return false;
        }
        wanted.addAll(woken);
        woken.clear();
        wanted.sort(Comparator.comparing(this::cached));
        return true;
    }

    private CachedPartition cached(WantedPartition wanted) {
        return Objects.requireNonNull(partitions.get(wanted.key));
    }

    /** {@return whether the topic existed in the last response} */
    boolean hasKnown(FetchKey key) {
        CachedPartition cached = partitions.get(key);
        return cached != null && cached.isTopicKnown;
    }

    /** {@return whether the fetcher already has all this from the last response, as is usual for most of many partitions} */
    boolean isKnown(FetchKey key, ReplicaRead read) {
        CachedPartition cached = partitions.get(key);
        return cached != null && read.isEmpty() && cached.isUpToDate(read.highWatermark(), read.logStartOffset());
    }

    /** Remembers the answers of a response. */
    void sent(Map<FetchKey, FetchResponse.PartitionData> answers) {
        answers.forEach((key, answer) -> {
            CachedPartition cached = partitions.get(key);
            if (cached == null) {
                return;
            }
            cached.sent(answer);
            if (FetchResponses.sizeOfRecords(answer) > 0) {
                // KIP-227: a partition that has returned data moves to the end. So the limit of a response does not
                // always cut off the same partitions.
                cached.moveToEnd();
            }
        });
    }

    private final class CachedPartition implements Comparable<CachedPartition>, IdleFollower.Session {

        private final FetchKey key;
        private long position = -1;
        private PartitionFetch fetch;
        private long highWatermark = -1;
        private long logStartOffset = -1;
        private boolean isTopicKnown;

        /** The last read, while the partition is idle. */
        private @Nullable Idle idle;

        CachedPartition(FetchKey key, PartitionFetch fetch) {
            this.key = key;
            this.fetch = fetch;
        }

        @Override
        public int compareTo(CachedPartition other) {
            return Long.compare(position, other.position);
        }

        void moveToEnd() {
            awake.remove(this);
            position = nextPosition++;
            awake.add(this);
        }

        boolean becomesIdle(WantedPartition read, ReplicaReader.PartitionReader reader) {
            reader.leaveOut(read.topicPartition, fetch, this).ifPresent(follower -> {
                idle = new Idle(read, follower);
                awake.remove(this);
            });
            return idle != null;
        }

        void wake() {
            if (idle != null) {
                idle.follower().wake();
            }
        }

        @Override
        public long lastFetchMillis() {
            return lastReadMillis;
        }

        @Override
        public void readAgain() {
            woken.add(Objects.requireNonNull(idle).read());
            idle = null;
            awake.add(this);
        }

        boolean isUpToDate(long itsHighWatermark, long itsLogStartOffset) {
            return highWatermark == itsHighWatermark
                    && !fetch.lacksHighWatermark(itsHighWatermark)
                    && logStartOffset == itsLogStartOffset;
        }

        void sent(FetchResponse.PartitionData answer) {
            // An error is repeated in each response. After an error, the next response contains the state again.
            highWatermark = answer.errorCode() == 0 ? answer.highWatermark() : -1;
            logStartOffset = answer.logStartOffset();
            isTopicKnown = answer.errorCode() != ErrorCode.UNKNOWN_TOPIC_ID.code();
        }
    }

    private record Idle(WantedPartition read, IdleFollower follower) {}
}

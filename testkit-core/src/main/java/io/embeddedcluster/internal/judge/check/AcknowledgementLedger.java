package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.promise.PromiseObserver;
import io.embeddedcluster.internal.judge.promise.RecordsAcknowledged;
import io.embeddedcluster.internal.judge.promise.RecordsCompacted;
import io.embeddedcluster.internal.judge.promise.RecordsDeleted;
import io.embeddedcluster.internal.judge.promise.TopicDeletionAsked;
import io.embeddedcluster.internal.judge.promise.UncleanLeaderElected;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records all acknowledgements with acks=all, and later events that allow brokers to lose these records.
 *
 * <p>Threading: brokers write on their event loops, and a check reads on its own thread.
 */
public final class AcknowledgementLedger implements PromiseObserver {

    /**
     * The number of acknowledged batches that the testkit remembers, so that {@code cluster.check()} can verify that none was lost. A
     * heap below 1.28 GB lowers the limit to one batch for each 640 bytes. Later batches are not checked, and the summary of the check
     * says so.
     */
    @Limit("Kafka")
    private static final int MOST_BATCHES = 2_000_000;

    private static final int BYTES_PER_BATCH = 80;
    private static final int CAPACITY = HeapShare.limit(MOST_BATCHES * BYTES_PER_BATCH) / BYTES_PER_BATCH;

    private static final short ACKS_ALL = -1;

    private final Map<String, SortedMap<Integer, List<AcknowledgedBatch>>> byTopic = new TreeMap<>();
    private final Map<String, SortedMap<Integer, SortedSet<Integer>>> uncleanEpochs = new TreeMap<>();
    /** The end of the records that retention has deleted; the keys are the topic id and the partition. */
    private final Map<String, SortedMap<Integer, Long>> deletedEnds = new TreeMap<>();
    /** The end of the records that were compacted; the keys are the topic id and the partition. */
    private final Map<String, SortedMap<Integer, Long>> compactedEnds = new TreeMap<>();

    private final Set<String> deletedTopics = new TreeSet<>();

    /** The name of each topic with an acknowledgement in the present test, by its id. */
    private final Map<String, String> topicsOfTest = new TreeMap<>();

    private final boolean needsAcksAll;
    private int size;

    /** Makes a ledger of the acknowledgements with acks=all. */
    public AcknowledgementLedger() {
        this(true);
    }

    private AcknowledgementLedger(boolean needsAcksAll) {
        this.needsAcksAll = needsAcksAll;
    }

    /** {@return a ledger that also records the acknowledgements with acks=1, although brokers may lose these records} */
    public static AcknowledgementLedger ofAnyAcks() {
        return new AcknowledgementLedger(false);
    }

    @Override
    public synchronized void topicDeletionAsked(NodeName node, TopicDeletionAsked event) {
        deletedTopics.add(event.topicId());
    }

    @Override
    public synchronized void uncleanLeaderElected(NodeName node, UncleanLeaderElected event) {
        uncleanEpochs
                .computeIfAbsent(event.topicId(), topic -> new TreeMap<>())
                .computeIfAbsent(event.partition(), partition -> new TreeSet<>())
                .add(event.leaderEpoch());
    }

    @Override
    public synchronized void recordsDeleted(NodeName node, RecordsDeleted event) {
        raise(deletedEnds, event.topicId(), event.partition(), event.beforeOffset());
    }

    @Override
    public synchronized void recordsCompacted(NodeName node, RecordsCompacted event) {
        raise(compactedEnds, event.topicId(), event.partition(), event.beforeOffset());
    }

    private static void raise(
            Map<String, SortedMap<Integer, Long>> ends, String topicId, int partition, long beforeOffset) {
        ends.computeIfAbsent(topicId, topic -> new TreeMap<>()).merge(partition, beforeOffset, Math::max);
    }

    @Override
    public synchronized void recordsAcknowledged(NodeName node, RecordsAcknowledged event) {
        if ((event.acks() == ACKS_ALL || !needsAcksAll) && size < CAPACITY) {
            size++;
            topicsOfTest.put(event.topicId(), event.topic());
            byTopic.computeIfAbsent(event.topicId(), topic -> new TreeMap<>())
                    .computeIfAbsent(event.partition(), partition -> new ArrayList<>())
                    .add(batch(node, event));
        }
    }

    private static AcknowledgedBatch batch(NodeName leader, RecordsAcknowledged event) {
        return new AcknowledgedBatch(
                event.topic(),
                event.partition(),
                leader,
                event.leaderEpoch(),
                event.baseOffset(),
                event.lastOffset(),
                new ProducerSequence(event.producerId(), event.producerEpoch(), event.baseSequence()),
                event.seen());
    }

    /**
     * Returns the acknowledged batches by topic id and partition, in the order of acknowledgement. If a topic was deleted and created
     * again, the old and the new one have different ids.
     */
    public synchronized SortedMap<String, SortedMap<Integer, List<AcknowledgedBatch>>> byTopic() {
        SortedMap<String, SortedMap<Integer, List<AcknowledgedBatch>>> copy = new TreeMap<>();
        byTopic.forEach((topicId, byPartition) -> {
            SortedMap<Integer, List<AcknowledgedBatch>> partitions = new TreeMap<>();
            byPartition.forEach((partition, promised) -> partitions.put(partition, List.copyOf(promised)));
            copy.put(topicId, partitions);
        });
        return copy;
    }

    /** {@return the leader epochs of this partition that began with an unclean election} */
    public synchronized SortedSet<Integer> uncleanEpochs(String topicId, int partition) {
        return new TreeSet<>(uncleanEpochs
                .getOrDefault(topicId, Collections.emptySortedMap())
                .getOrDefault(partition, Collections.emptySortedSet()));
    }

    /** {@return the records that this partition may have lost because of retention or compaction} */
    public synchronized ReleasedRecords released(String topicId, int partition) {
        return new ReleasedRecords(end(deletedEnds, topicId, partition), end(compactedEnds, topicId, partition));
    }

    private static long end(Map<String, SortedMap<Integer, Long>> ends, String topicId, int partition) {
        return ends.getOrDefault(topicId, Collections.emptySortedMap()).getOrDefault(partition, 0L);
    }

    /** {@return whether a client has asked for the deletion of this topic} */
    public synchronized boolean isDeletionAsked(String topicId) {
        return deletedTopics.contains(topicId);
    }

    /** Notes that the next test begins. */
    public synchronized void beginTest() {
        topicsOfTest.clear();
    }

    /** {@return the ids of the topics with this name that have acknowledged records since {@link #beginTest}} */
    public synchronized List<String> idsInTest(String topic) {
        return topicsOfTest.entrySet().stream()
                .filter(each -> each.getValue().equals(topic))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** {@return whether later acknowledgements are not recorded} */
    public synchronized boolean isFull() {
        return size == CAPACITY;
    }

    /** {@return how many batches are recorded} */
    public synchronized int size() {
        return size;
    }
}

package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.share.SharePartitionView;
import io.embeddedcluster.internal.kafka.share.SharePartitionView.Range;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.AcquiredRecords;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's guarantees for a share group. After each event of a broker, its share-partitions are compared with their state before the event:
 * <ul>
 *   <li>a record becomes final only if the member with its lock has accepted or rejected it, or if its last delivery is over
 *   <li>a record is accepted or rejected once
 *   <li>a later leader does not deliver a record whose acknowledgement a member has got confirmed
 *   <li>a record is delivered no more often than the limit allows, and with its bytes
 * </ul>
 *
 * <p>Responses alone cannot show that a record is accepted once, because Kafka also confirms an acknowledgement that it ignores.
 */
final class SharePromises {

    static final int DELIVERY_LIMIT = 4;

    private final SimulatedCluster cluster;
    private final Map<Replica, Seen> seen = new HashMap<>();
    private final Map<Partition, Map<Long, Fate>> fates = new TreeMap<>();

    SharePromises(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void watch(List<Partition> partitions) {
        partitions.forEach(partition -> fates.put(partition, new TreeMap<>()));
        cluster.promises().alsoCheck(broker -> partitions.forEach(partition -> look(broker, partition)));
    }

    private Fate fate(Partition partition, long offset) {
        return fates.get(partition).computeIfAbsent(offset, key -> new Fate());
    }

    private void look(BrokerMachine broker, Partition partition) {
        Seen known = seen.computeIfAbsent(new Replica(broker.nodeId(), partition), key -> new Seen());
        SharePartitionView before = known.view;
        SharePartitionView now = broker.node()
                .flatMap(node -> node.shares().describe(ShareSimulation.GROUP, partition.topicPartition()))
                .orElse(null);
        known.view = now;
        if (now == null || now.equals(before)) {
            return;
        }
        known.lastLoaded = now;
        known.leaderEpoch = broker.node()
                .orElseThrow()
                .replica(partition.topicPartition())
                .orElseThrow()
                .leaderEpoch();
        Map<Long, Range> ranges = byOffset(now);
        ranges.forEach((offset, range) -> {
            if (range.state() == RecordState.ACQUIRED) {
                checkAcquired(partition, offset, range, known.leaderEpoch);
            }
        });
        if (before != null) {
            byOffset(before).forEach((offset, was) -> {
                Range is = ranges.get(offset);
                if (!was.state().isFinal() && (is == null || is.state().isFinal())) {
                    checkFinished(partition, offset, was);
                }
            });
        }
    }

    private static Map<Long, Range> byOffset(SharePartitionView view) {
        Map<Long, Range> ranges = new TreeMap<>();
        view.ranges()
                .forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .forEach(offset -> ranges.put(offset, range)));
        return ranges;
    }

    private void checkAcquired(Partition partition, long offset, Range range, int leaderEpoch) {
        Fate fate = fate(partition, offset);
        // The end of a last delivery may not be stored, although a late acknowledgement of it was confirmed.
        if (leaderEpoch > fate.confirmedInEpoch && fate.deliveryCount < DELIVERY_LIMIT) {
            throw new BrokenPromise(
                    "an acknowledged record does not come again",
                    partition + " offset " + offset + " was confirmed in leader epoch " + fate.confirmedInEpoch
                            + ", and epoch " + leaderEpoch + " has " + range);
        }
        if (range.deliveryCount() < 1 || range.deliveryCount() > DELIVERY_LIMIT) {
            throw new BrokenPromise("deliveries are counted up to the limit", partition + " has " + range);
        }
        fate.deliveryCount = Math.max(fate.deliveryCount, range.deliveryCount());
        fate.holders.add(range.memberId());
    }

    private void checkFinished(Partition partition, long offset, Range was) {
        Fate fate = fate(partition, offset);
        if (was.deliveryCount() == DELIVERY_LIMIT) {
            cluster.workload().count("records that end with their last delivery");
            return;
        }
        if (!fate.finishers.contains(was.memberId())) {
            throw new BrokenPromise(
                    "no record is lost",
                    partition + " offset " + offset + " is final after " + was + ", but only " + fate.finishers
                            + " have accepted or rejected it");
        }
        if (fate.isFinished) {
            throw new BrokenPromise(
                    "a record is accepted once", partition + " offset " + offset + " is final again after " + was);
        }
        fate.isFinished = true;
        cluster.workload().count("records accepted or rejected");
    }

    void sent(String memberId, Partition partition, long offset, byte type) {
        if (type == SharingConsumer.ACCEPT || type == SharingConsumer.REJECT) {
            fate(partition, offset).finishers.add(memberId);
        }
    }

    /** A broker has confirmed that a record is accepted or rejected. */
    void confirmed(int nodeId, String memberId, Partition partition, long offset) {
        Seen known = seen.get(new Replica(nodeId, partition));
        Range was = byOffset(known.lastLoaded).get(offset);
        if (was != null && was.memberId().equals(memberId)) {
            checkFinished(partition, offset, was); // the leadership has ended during the write
        }

        Fate fate = fate(partition, offset);
        fate.confirmedInEpoch = Math.min(fate.confirmedInEpoch, known.leaderEpoch);
    }

    void delivered(Partition partition, AcquiredRecords range, List<RecordBatch> batches) {
        batches.forEach(batch -> cluster.promises().consumed(partition, batch.baseOffset(), batch));
        if (LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                .anyMatch(offset -> batches.stream()
                        .noneMatch(batch -> batch.baseOffset() <= offset && offset <= batch.lastOffset()))) {
            throw new BrokenPromise("no record is lost", partition + " delivers " + range + " with " + batches);
        }
    }

    /** {@return whether a leader has moved the start offset of each partition to the end of its log} */
    boolean isDone() {
        return fates.keySet().stream()
                .allMatch(partition -> seen.entrySet().stream()
                        .anyMatch(entry -> entry.getKey().partition().equals(partition)
                                && entry.getValue().view != null
                                && entry.getValue().view.startOffset() == cluster.logEndOffset(partition)));
    }

    /** Checks each record of the logs, even if no leader was seen to finish it. */
    void checkNoneIsLost() {
        for (Partition partition : fates.keySet()) {
            for (long offset = 0; offset < cluster.logEndOffset(partition); offset++) {
                Fate fate = fate(partition, offset);
                if (Collections.disjoint(fate.holders, fate.finishers) && fate.deliveryCount < DELIVERY_LIMIT) {
                    throw new BrokenPromise(
                            "no record is lost",
                            partition + " offset " + offset + " is gone after " + fate.deliveryCount + " deliveries");
                }
            }
        }
    }

    @Override
    public String toString() {
        return seen.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue().view)
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private record Replica(int nodeId, Partition partition) {}

    /** The last observed state of a share-partition on one broker. */
    private static final class Seen {
        private @Nullable SharePartitionView view;
        private SharePartitionView lastLoaded = new SharePartitionView(0, List.of());
        private int leaderEpoch;
    }

    /** What has happened to one record. */
    private static final class Fate {

        private final Set<String> holders = new TreeSet<>();
        /** The members that have sent an acceptance or a rejection. */
        private final Set<String> finishers = new TreeSet<>();

        private int deliveryCount;
        private int confirmedInEpoch = Integer.MAX_VALUE;
        private boolean isFinished;
    }
}

package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.promise.EntryApplied;
import io.embeddedcluster.internal.judge.promise.PromiseObserver;
import io.embeddedcluster.internal.judge.promise.RecordsAcknowledged;
import io.embeddedcluster.internal.judge.promise.RecordsCompacted;
import io.embeddedcluster.internal.judge.promise.RecordsDeleted;
import io.embeddedcluster.internal.kafka.BrokerNode;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.replication.ReplicaStatus;
import io.embeddedcluster.internal.zookeeper.replicated.AppliedCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Kafka's guarantees, checked from outside.
 *
 * <p>After each event of a broker, these are checked for this broker:
 * <ul>
 *   <li>there is one leader in each epoch, and it is in the ISR
 *   <li>the high watermark is at most the log end offset
 *   <li>high watermarks and epochs never go back
 *   <li>a leader has all committed records
 *   <li>batches below the high watermark are equal to the committed ones, byte for byte
 *   <li>batches of one leader epoch are the same in all logs
 *   <li>sequences are contiguous
 *   <li>acknowledgements with acks=all wait for replication
 * </ul>
 *
 * <p>With each response to a client, the records of a consumer and the answer to a producer are checked. At the end, all replicas must be
 * equal.
 *
 * <p>If a topic allows unclean elections, Kafka may lose committed records. Only the checks of these are left out.
 */
final class Promises implements PromiseObserver {

    private final Workload workload;
    private final Map<String, TopicPlan> plans = new TreeMap<>();
    private final Map<Partition, ObservedPartition> observedPartitions = new TreeMap<>();
    private final Map<Integer, Seen> seen = new TreeMap<>();
    private final ControllerEpochs controllerEpochs = new ControllerEpochs();
    private final Map<NodeName, BrokerMachine> brokers = new HashMap<>();
    private @Nullable BrokerWorld world;
    private Consumer<BrokerMachine> furtherCheck = broker -> {};

    /** The last observed state of one broker. */
    private static final class Seen {

        private int run;
        private @Nullable MetadataImage image;
        private final Map<Partition, ReplicaStatus> replicas = new TreeMap<>();
        /** Log end offsets, also while the broker is down. */
        private final Map<Partition, Long> logEnds = new TreeMap<>();
        /** The acknowledgements of the current event. */
        private final List<RecordsAcknowledged> acknowledged = new ArrayList<>();

        private final Map<Partition, Long> compared = new TreeMap<>();
        private final Map<Partition, Long> appended = new TreeMap<>();
        /** Whether the broker has lost records that were not synced, and has not been in sync since. */
        private boolean isRecovering;

        /** The logs of partitions that were taken from the broker, even if it has them again. */
        private final Map<Partition, RemovedReplica> givenUp = new TreeMap<>();

        void giveUp(Partition partition, int epoch) {
            replicas.remove(partition);
            compared.remove(partition);
            appended.remove(partition);
            givenUp.put(partition, new RemovedReplica(epoch, logEnds.remove(partition)));
        }
    }

    /**
     * A log that its broker has deleted, because the partition was taken from it.
     *
     * @param epoch the leader epoch that began with this change; leaders of earlier epochs still count the broker's records
     * @param logEnd the log end offset at the deletion
     */
    private record RemovedReplica(int epoch, long logEnd) {}

    Promises(List<TopicPlan> topics, Workload workload) {
        this.workload = workload;
        topics.forEach(topic -> plans.put(topic.name(), topic));
    }

    void watch(BrokerWorld watched) {
        world = watched;
        watched.brokers().forEach(broker -> brokers.put(broker.machine().name(), broker));
        watched.world().afterEachEvent(this::afterEvent);
    }

    @Override
    public void recordsAcknowledged(NodeName node, RecordsAcknowledged event) {
        broker(node).ifPresent(broker -> seen(broker.nodeId()).acknowledged.add(event));
    }

    @Override
    public void recordsDeleted(NodeName node, RecordsDeleted event) {
        workload.count("deletions of old segments");
        observed(event.topicId(), event.partition())
                .ifPresent(observed -> observed.released().deleted(event.beforeOffset()));
    }

    @Override
    public void recordsCompacted(NodeName node, RecordsCompacted event) {
        workload.count("compactions");
        observed(event.topicId(), event.partition())
                .ifPresent(observed -> observed.released().compacted(event.beforeOffset()));
    }

    private Optional<ObservedPartition> observed(String topicId, int partition) {
        return observedPartitions.values().stream()
                .filter(observed -> observed.partition().topicId().toString().equals(topicId)
                        && observed.partition().number() == partition)
                .findFirst();
    }

    @Override
    public void entryApplied(NodeName node, EntryApplied event) {
        controllerEpochs.see((AppliedCommand) event);
    }

    ControllerEpochs controllerEpochs() {
        return controllerEpochs;
    }

    private Seen seen(int nodeId) {
        return seen.computeIfAbsent(nodeId, id -> new Seen());
    }

    private void afterEvent(@Nullable NodeName name) {
        broker(name).ifPresent(this::look);
    }

    /** The broker is about to die in the middle of an event, in which it may already have answered clients. */
    void dies(BrokerMachine broker) {
        look(broker);
    }

    private void look(BrokerMachine broker) {
        broker.node().ifPresent(node -> look(broker, node));
        furtherCheck.accept(broker);
    }

    /** Runs another check after each event of a broker. */
    void alsoCheck(Consumer<BrokerMachine> check) {
        furtherCheck = check;
    }

    private Optional<BrokerMachine> broker(@Nullable NodeName name) {
        return name == null ? Optional.empty() : Optional.ofNullable(brokers.get(name));
    }

    private void look(BrokerMachine broker, BrokerNode node) {
        Seen known = seen(broker.nodeId());
        if (known.run != broker.runs()) {
            known.run = broker.runs();
            known.compared.clear();
            known.appended.clear();
            known.replicas.clear();
            known.image = null;
        }
        MetadataImage image = node.image();
        if (!image.equals(known.image)) {
            known.image = image;
            image.topics().values().forEach(this::look);
        }
        List<ReplicaStatus> replicas = node.replicas();
        replicas.forEach(replica -> look(broker.nodeId(), node, known, replica));
        if (known.replicas.size() > replicas.size()) {
            List<Partition> gone = new ArrayList<>(known.replicas.keySet());
            gone.removeAll(replicas.stream().map(Promises::partition).toList());
            gone.forEach(partition -> known.giveUp(partition, epochOfRemoval(partition, broker.nodeId(), image)));
        }
        known.acknowledged.forEach(acknowledgement -> check(broker.nodeId(), known, acknowledgement));
        known.acknowledged.clear();
    }

    /**
     * Returns the leader epoch that began when the partition was taken from the broker. If the broker still sees itself in the ISR, it has
     * read only the first half of that write. A deleted topic has no leader in any epoch.
     */
    private static int epochOfRemoval(Partition partition, int nodeId, MetadataImage image) {
        return image.topic(partition.topicId())
                .flatMap(topic -> topic.partition(partition.number()))
                .map(state -> state.isr().contains(nodeId) ? state.leaderEpoch() + 1 : state.leaderEpoch())
                .orElse(Integer.MAX_VALUE);
    }

    private void look(TopicImage topic) {
        for (PartitionImage partition : topic.partitions()) {
            observed(new Partition(topic.topicId(), topic.name(), partition.partition()))
                    .see(partition);
        }
    }

    private ObservedPartition observed(Partition partition) {
        return observedPartitions.computeIfAbsent(
                partition,
                key -> new ObservedPartition(
                        key,
                        plans.get(key.topic()).isUncleanAllowed(),
                        controllerEpochs,
                        () -> workload.count("unclean elections")));
    }

    private static Partition partition(ReplicaStatus replica) {
        return new Partition(
                replica.topicId(),
                replica.topicPartition().topic(),
                replica.topicPartition().partition());
    }

    private void look(int nodeId, BrokerNode node, Seen known, ReplicaStatus replica) {
        Partition partition = partition(replica);
        ReplicaStatus before = known.replicas.put(partition, replica);
        if (replica.equals(before)) {
            return;
        }
        ObservedPartition observed = observed(partition);
        known.logEnds.merge(
                partition, replica.logEndOffset(), (last, now) -> known.isRecovering ? Math.max(last, now) : now);
        observed.see(nodeId, replica);
        compareAppended(nodeId, node, known, observed, replica);
        if (before != null && replica.leaderEpoch() < before.leaderEpoch()) {
            throw new BrokenPromise("leader epochs never go back", nodeId + ": " + before + " then " + replica);
        }
        if (observed.isUncleanAllowed()) {
            return;
        }
        // A follower's high watermark may fall, because it takes the one of a new leader, which may be lower.
        boolean goesOn = before != null
                && before.isLeader()
                && replica.isLeader()
                && before.leaderEpoch() == replica.leaderEpoch();
        if (goesOn && replica.highWatermark() < before.highWatermark()) {
            throw new BrokenPromise("the high watermark never goes back", nodeId + ": " + before + " then " + replica);
        }
        compareCommitted(nodeId, node, known, observed, replica);
    }

    /** Compares the batches that are newly below the high watermark. */
    private void compareCommitted(
            int nodeId, BrokerNode node, Seen known, ObservedPartition observed, ReplicaStatus replica) {
        long from = known.compared.getOrDefault(observed.partition(), 0L);
        if (replica.logEndOffset() < from) {
            throw new BrokenPromise(
                    "what is committed is not cut", nodeId + " had it up to " + from + " and has now " + replica);
        }
        if (replica.highWatermark() > from) {
            batches(node, replica, from, replica.highWatermark())
                    .forEach(batch -> observed.committed().see(batch, "broker " + nodeId));
            known.compared.put(observed.partition(), replica.highWatermark());
        }
    }

    /** Compares the batches that are new in the log. After a truncation, compares again from the new end. */
    private void compareAppended(
            int nodeId, BrokerNode node, Seen known, ObservedPartition observed, ReplicaStatus replica) {
        long from = Math.min(known.appended.getOrDefault(observed.partition(), 0L), replica.logEndOffset());
        batches(node, replica, from, replica.logEndOffset())
                .forEach(batch -> observed.appended().see(batch, "broker " + nodeId));
        known.appended.put(observed.partition(), replica.logEndOffset());
    }

    private static List<RecordBatch> batches(BrokerNode node, ReplicaStatus replica, long from, long end) {
        return from >= end
                ? List.of()
                : node.batches(replica.topicPartition(), from, end).stream()
                        .flatMap(bytes -> RecordBatch.split(bytes).stream())
                        .filter(batch -> batch.baseOffset() >= from)
                        .toList();
    }

    private void check(int nodeId, Seen leader, RecordsAcknowledged acknowledgement) {
        Partition partition = new Partition(
                Uuid.parse(acknowledgement.topicId()), acknowledgement.topic(), acknowledgement.partition());
        ReplicaStatus replica = leader.replicas.get(partition);
        ObservedPartition observed = observedPartitions.get(partition);
        if (acknowledgement.acks() != -1 || replica == null || observed == null || observed.isUncleanAllowed()) {
            return;
        }
        TreeSet<Integer> lacking = new TreeSet<>(replica.isr());
        // A broker that is no longer a replica left the ISR in the same write. The leader may have read only one half
        // of that write.
        lacking.retainAll(replicas(partition, leader.image));
        lacking.removeIf(
                member -> endOffset(member, partition, acknowledgement.leaderEpoch()) > acknowledgement.lastOffset());
        if (!lacking.isEmpty() || observed.committed().endOffset() <= acknowledgement.lastOffset()) {
            throw new BrokenPromise(
                    "acks=all waits for replication",
                    "broker " + nodeId + " acknowledges " + acknowledgement + ", which " + lacking + " of the ISR "
                            + replica.isr() + " lack");
        }
        if (replica.isr().size() < plans.get(partition.topic()).minInsyncReplicas() && replica.isLeader()) {
            throw new BrokenPromise(
                    "acks=all needs min.insync.replicas",
                    "broker " + nodeId + " acknowledges " + acknowledgement + " with the ISR " + replica.isr());
        }
    }

    private static List<Integer> replicas(Partition partition, @Nullable MetadataImage image) {
        return Optional.ofNullable(image)
                .flatMap(known -> known.topic(partition.topicId()))
                .flatMap(topic -> topic.partition(partition.number()))
                .map(PartitionImage::replicas)
                .orElse(List.of());
    }

    /**
     * Returns the log end offset of a broker as the leader of this epoch can know it, even if the broker is down or has lost its last
     * records.
     */
    private long endOffset(int nodeId, Partition partition, int leaderEpoch) {
        Seen known = seen(nodeId);
        RemovedReplica before = known.givenUp.get(partition);
        long had = before != null && leaderEpoch < before.epoch() ? before.logEnd() : -1;
        return Math.max(had, known.logEnds.getOrDefault(partition, -1L));
    }

    /**
     * The broker loses the records that are not synced. Records that it had when they were acknowledged may now be only on other brokers.
     */
    void losesData(int nodeId) {
        seen(nodeId).isRecovering = true;
    }

    /** All replicas are in sync again. */
    void allInSync() {
        seen.values().forEach(known -> known.isRecovering = false);
    }

    // ---- responses to clients

    void produceAcknowledged(Partition partition, long baseOffset, RecordBatch sent) {
        ObservedPartition observed = observed(partition);
        if (!observed.isUncleanAllowed()) {
            observed.committed().requireContent(baseOffset, sent);
        }
    }

    /**
     * Returns the newest leader epoch if this broker leads in it, else -1. A response of a broker is checked only if the result is the same
     * before the request and after the response. A former leader that does not know its successor may give old answers.
     */
    int newestEpochLedBy(int nodeId, Partition partition) {
        ReplicaStatus replica = seen(nodeId).replicas.get(partition);
        boolean isNewest = replica != null
                && replica.isLeader()
                && replica.leaderEpoch() == observed(partition).newestEpoch();
        return isNewest ? replica.leaderEpoch() : -1;
    }

    boolean isUncleanAllowed(Partition partition) {
        return observed(partition).isUncleanAllowed();
    }

    private boolean isBound(Partition partition, int nodeId, int epoch) {
        return !observed(partition).isUncleanAllowed() && epoch >= 0 && epoch == newestEpochLedBy(nodeId, partition);
    }

    /**
     * A broker has refused a producer's next batch as out of order.
     *
     * @param epoch the result of {@link #newestEpochLedBy} at the time of the request
     */
    void producerRefused(Partition partition, int nodeId, int epoch, RecordBatch first) {
        if (isBound(partition, nodeId, epoch)) {
            throw new BrokenPromise(
                    "what is known of a producer survives",
                    partition + " refuses " + first + " though all before it is acknowledged");
        }
    }

    void consumed(Partition partition, long position, RecordBatch batch) {
        ObservedPartition observed = observed(partition);
        if (!observed.isUncleanAllowed()) {
            observed.committed().require(batch, "a consumer", "consumers see a prefix of one order");
            if (batch.baseOffset() > Math.max(position, observed.released().compactedEnd())) {
                throw new BrokenPromise(
                        "consumers see a prefix of one order",
                        partition + ": a consumer at " + position + " is given " + batch);
            }
        }
    }

    /**
     * A broker has answered that a consumer's position is not in the log.
     *
     * @param epoch the result of {@link #newestEpochLedBy} at the time of the request
     */
    void consumerOutOfRange(Partition partition, int nodeId, int epoch, long position, long to) {
        boolean isDeleted = to < 0 && position < deletedEnd(partition);
        if (!isDeleted && isBound(partition, nodeId, epoch)) {
            throw new BrokenPromise(
                    "consumers see a prefix of one order",
                    partition + ": a consumer at " + position + " got the answer that the log ends at " + to);
        }
    }

    /** {@return the end of the deleted records, at which a consumer may have to continue; 0 if nothing is deleted} */
    long deletedEnd(Partition partition) {
        return observed(partition).released().deletedEnd();
    }

    // ---- at the end

    /** {@return the existing partitions with their newest state, from the brokers' metadata} */
    Map<Partition, PartitionImage> present() {
        Map<Partition, PartitionImage> present = new TreeMap<>();
        world.broker(1)
                .node()
                .ifPresent(node -> node.image()
                        .topics()
                        .values()
                        .forEach(topic -> topic.partitions()
                                .forEach(each -> present.put(
                                        new Partition(topic.topicId(), topic.name(), each.partition()), each))));
        return present;
    }

    /** {@return whether there are partitions, and the newest leader of each has all replicas in its ISR} */
    boolean areAllInSync() {
        Map<Partition, PartitionImage> present = present();
        return !present.isEmpty()
                // The end of a reassignment can remove a replica, so that the next lost disk has the last copy.
                && present.values().stream()
                        .noneMatch(partition -> partition.reassignment().isUnderWay())
                && present.keySet().stream()
                        .allMatch(partition -> observed(partition)
                                .state()
                                .filter(newest -> newest.hasLeader() && isFullyInSync(partition, newest))
                                .isPresent());
    }

    private boolean isFullyInSync(Partition partition, PartitionImage newest) {
        return newest.isr().size() == BrokerWorld.BROKERS
                && world.broker(newest.leader())
                        .node()
                        .flatMap(node -> node.replica(partition.topicPartition()))
                        .filter(leader -> leader.topicId().equals(partition.topicId())
                                && leader.leaderEpoch() == newest.leaderEpoch()
                                && leader.isr().size() == BrokerWorld.BROKERS
                                && !leader.isIsrChanging())
                        .isPresent();
    }

    /** Compares a table of keys and values with the table that follows from all committed records. */
    void checkNewestValues(Partition partition, Map<ByteBuffer, ByteBuffer> newest, String where) {
        ObservedPartition observed = observed(partition);
        boolean isComplete = !observed.isUncleanAllowed() && observed.released().deletedEnd() == 0;
        if (isComplete && !newest.equals(observed.committed().newestValues())) {
            throw new BrokenPromise(
                    "compaction keeps the newest value of each key",
                    partition + " has for " + where + " " + newest.size() + " keys, and committed are "
                            + observed.committed().newestValues().size());
        }
    }

    /**
     * Compares the whole logs of all replicas, also of topics with unclean elections. For compacted topics, compares the newest value of
     * each key.
     */
    void checkReplicasAreEqual() {
        for (Partition partition : present().keySet()) {
            CleanupProgress released = observed(partition).released();
            List<ByteBuffer> first = null;
            for (BrokerMachine broker : world.brokers()) {
                List<ByteBuffer> batches =
                        broker.node().orElseThrow().batches(partition.topicPartition(), 0, Long.MAX_VALUE);
                List<ByteBuffer> cut = new ArrayList<>();
                Map<ByteBuffer, ByteBuffer> newest = new TreeMap<>();
                for (ByteBuffer bytes : batches) {
                    for (RecordBatch batch : RecordBatch.split(bytes)) {
                        NewestValues.add(batch, newest);
                        if (batch.baseOffset() >= Math.max(released.deletedEnd(), released.compactedEnd())) {
                            cut.add(batch.bytes());
                        }
                    }
                }
                checkNewestValues(partition, newest, "broker " + broker.nodeId());
                if (first != null && !first.equals(cut)) {
                    throw new BrokenPromise(
                            "after a heal all replicas are equal",
                            partition + " of broker " + broker.nodeId() + " differs from that of broker 1");
                }
                first = cut;
            }
        }
    }
}

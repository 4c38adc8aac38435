package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import io.embeddedcluster.internal.engine.kafka.TransactionSnapshot;
import io.embeddedcluster.internal.engine.kafka.Transactions;
import io.embeddedcluster.internal.fault.kafka.KafkaFaults;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the records of a topic from the logs of the leaders. Waits for leaders that are down or newly elected. */
final class CommittedRecords {

    private static final String ONGOING = "Ongoing";

    private final TopicViews topics;
    private final ClusterAwait await;
    private final KafkaEngine engine;
    private final String topic;

    CommittedRecords(TopicViews topics, ClusterAwait await, String topic) {
        this.engine = topics.engine();
        KafkaFaults.requireBrokers(engine);
        engine.requireOpen(EngineCapability.COMMITTED_RECORDS, "records of topic " + topic);
        this.topics = topics;
        this.await = await;
        this.topic = topic;
    }

    /** {@return all records below the high watermarks} */
    List<CommittedRecord> all() {
        return select(read(), batch -> true);
    }

    /**
     * Returns what a {@code read_committed} consumer gets. A coordinator answers a commit before it writes the markers. So this method waits
     * for each transaction that looks open in a log, unless the coordinator says that the transaction goes on.
     */
    List<CommittedRecord> visible() {
        SortedMap<Integer, List<StoredBatch>> first = read();
        SortedMap<Integer, List<StoredBatch>> latest = new TreeMap<>(first);
        if (first.values().stream().anyMatch(log -> firstOpen(log).isPresent())) {
            await.until("each ended transaction has its marker in topic " + topic, () -> {
                Set<Long> ongoing = ongoingProducers(); // before the logs, because a transaction can end in between
                latest.putAll(read());
                return first.entrySet().stream()
                        .noneMatch(log ->
                                lacksMarker(log.getValue(), latest.getOrDefault(log.getKey(), List.of()), ongoing));
            });
        }
        return select(latest, batch -> batch.visibility() == StoredBatch.Visibility.VISIBLE);
    }

    /** A transaction that began after the first read does not count. An engine that knows no producer ids waits for markers itself. */
    private static boolean lacksMarker(List<StoredBatch> first, List<StoredBatch> latest, Set<Long> ongoing) {
        long lastOffset = first.isEmpty() ? -1 : first.getLast().lastOffset();
        return firstOpen(latest)
                .filter(open -> open.lastOffset() <= lastOffset
                        && open.producerId() >= 0
                        && !ongoing.contains(open.producerId()))
                .isPresent();
    }

    private static Optional<StoredBatch> firstOpen(List<StoredBatch> log) {
        return log.stream()
                .filter(batch -> batch.visibility() == StoredBatch.Visibility.UNSTABLE)
                .findFirst();
    }

    private Set<Long> ongoingProducers() {
        Transactions transactions = engine.transactions();
        return transactions.ids().stream()
                .flatMap(id -> transactions.transaction(id).stream())
                .filter(transaction -> transaction.state().equals(ONGOING))
                .map(TransactionSnapshot::producerId)
                .collect(Collectors.toSet());
    }

    private List<CommittedRecord> select(SortedMap<Integer, List<StoredBatch>> logs, Predicate<StoredBatch> isWanted) {
        List<RecordList.Part> parts = logs.entrySet().stream()
                .flatMap(log ->
                        log.getValue().stream().filter(isWanted).map(batch -> new RecordList.Part(log.getKey(), batch)))
                .toList();
        return new RecordList(topic, parts, engine.recordTexts());
    }

    /** {@return the batches of each partition} */
    private SortedMap<Integer, List<StoredBatch>> read() {
        SortedMap<Integer, List<StoredBatch>> read = new TreeMap<>();
        await.until(
                "each partition of topic " + topic + " has a leader that runs and knows all that is committed", () -> {
                    Optional<TopicView> view = topics.ifAnswered(topic);
                    view.ifPresent(known -> known.partitions().forEach(partition -> read(partition, read)));
                    return view.isPresent()
                            && read.size() == view.get().partitions().size();
                });
        return read;
    }

    private void read(PartitionView partition, SortedMap<Integer, List<StoredBatch>> read) {
        int number = partition.partition();
        if (partition.leader().isPresent() && !read.containsKey(number)) {
            engine.topics()
                    .committedRecords(partition.leader().getAsInt(), topic, number, partition.leaderEpoch())
                    .ifPresent(records -> read.put(number, records));
        }
    }
}

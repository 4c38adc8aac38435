package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.RecordTexts;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.judge.operation.Acknowledged;
import io.embeddedcluster.internal.judge.operation.Acquired;
import io.embeddedcluster.internal.judge.operation.Call;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.judge.operation.GroupReset;
import io.embeddedcluster.internal.judge.operation.KafkaOperation;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.judge.operation.ShareOperation;
import io.embeddedcluster.internal.judge.operation.TransactionEnded;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations of a history by their type, and the logs to compare them with. Each list is sorted by the beginning of the operations. */
public final class Evidence {

    private final List<KafkaOperation> operations;
    private final Map<PartitionId, LeaderLog> logs = new LinkedHashMap<>();
    private final Map<PartitionId, List<Produced>> writes;
    private final Map<PartitionId, List<Fetched>> reads;
    private final Map<ProducerEpoch, List<TransactionEnded>> endings;
    private final Map<PartitionId, List<Send>> sends = new HashMap<>();
    private final Map<PartitionId, List<ShareReader>> shareReaders = new HashMap<>();
    private final boolean mayCoordinatorsHaveLost;
    private final boolean hasHistory;
    private long testBeginMicros;
    private RecordTexts texts = RecordTexts.PLAIN;

    /**
     * Sorts the operations.
     *
     * @param operations sorted by their beginning
     * @param logs the logs to check; operations on other partitions are left out
     * @param mayCoordinatorsHaveLost whether a topic of the coordinators had an unclean election
     */
    public Evidence(List<KafkaOperation> operations, List<LeaderLog> logs, boolean mayCoordinatorsHaveLost) {
        this(operations, logs, mayCoordinatorsHaveLost, true);
    }

    private Evidence(
            List<KafkaOperation> operations,
            List<LeaderLog> logs,
            boolean mayCoordinatorsHaveLost,
            boolean hasHistory) {
        this.hasHistory = hasHistory;
        this.operations = operations;
        logs.forEach(log -> this.logs.put(log.partition(), log));
        this.mayCoordinatorsHaveLost = mayCoordinatorsHaveLost;
        writes = grouped(Produced.class, Produced::partition);
        reads = grouped(Fetched.class, Fetched::partition);
        endings = grouped(TransactionEnded.class, TransactionEnded::producer);
    }

    /**
     * Adds the share groups, and returns this evidence.
     *
     * @param states the partitions of each share group, read before the operations. Otherwise an acknowledgement in between would look like a loss
     */
    public Evidence withShareGroups(Map<String, List<SharePartitionState>> states) {
        Map<GroupPartition, SharePartitionState> known = new LinkedHashMap<>();
        states.forEach((group, partitions) -> partitions.forEach(state -> logs.keySet().stream()
                .filter(id -> id.partition() == state.partition() && id.topic().equals(state.topic()))
                .forEach(id -> known.put(new GroupPartition(group, id), state))));
        Function<ShareOperation, GroupPartition> keyOf =
                each -> new GroupPartition(each.member().group(), each.partition());
        Map<GroupPartition, List<Acquired>> deliveries = grouped(Acquired.class, keyOf::apply);
        Map<GroupPartition, List<Acknowledged>> acknowledgements = grouped(Acknowledged.class, keyOf::apply);
        Map<String, List<GroupReset>> resets = grouped(GroupReset.class, GroupReset::group);
        Stream.concat(known.keySet().stream(), deliveries.keySet().stream())
                .distinct()
                .forEach(key -> shareReaders
                        .computeIfAbsent(key.partition(), first -> new ArrayList<>())
                        .add(new ShareReader(
                                key.group(),
                                key.partition(),
                                deliveries.getOrDefault(key, List.of()),
                                acknowledgements.getOrDefault(key, List.of()),
                                resets.getOrDefault(key.group(), List.of()),
                                Optional.ofNullable(known.get(key)))));
        return this;
    }

    /** Sets how findings show keys and values, and returns this evidence. */
    public Evidence withTexts(RecordTexts ofCluster) {
        texts = ofCluster;
        return this;
    }

    RecordTexts texts() {
        return texts;
    }

    /** Sets the time at which the present test began, and returns this evidence. */
    public Evidence withTestBegin(long micros) {
        testBeginMicros = micros;
        return this;
    }

    boolean isOfPresentTest(long micros) {
        return micros >= testBeginMicros;
    }

    /** {@return the sends of the present test to deleted topics with one of these names} The evidence must have all logs of the present topics. */
    List<Send> sendsToFormerTopics(List<String> topics) {
        return writes.keySet().stream()
                .filter(partition -> topics.contains(partition.topic()) && !logs.containsKey(partition))
                .flatMap(partition -> sends(LeaderLog.empty(partition)).stream())
                .filter(send -> isOfPresentTest(send.first().call().beginMicros()))
                .toList();
    }

    List<ShareReader> shareReaders(PartitionId partition) {
        return shareReaders.getOrDefault(partition, List.of());
    }

    /** {@return the evidence of an engine that does not record what its clients do} */
    public static Evidence withoutHistory(List<LeaderLog> logs) {
        return new Evidence(List.of(), logs, false, false);
    }

    /** {@return whether the requests of clients were recorded; otherwise a missing request proves nothing} */
    boolean hasHistory() {
        return hasHistory;
    }

    <T extends KafkaOperation, K> Map<K, List<T>> grouped(Class<T> type, Function<T, K> key) {
        return all(type).collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    <T extends KafkaOperation> Stream<T> all(Class<T> type) {
        return operations.stream().filter(type::isInstance).map(type::cast);
    }

    Collection<LeaderLog> logs() {
        return logs.values();
    }

    Optional<LeaderLog> log(PartitionId partition) {
        return Optional.ofNullable(logs.get(partition));
    }

    List<Produced> writes(PartitionId partition) {
        return writes.getOrDefault(partition, List.of());
    }

    List<Send> sends(LeaderLog log) {
        return sends.computeIfAbsent(log.partition(), partition -> Send.allOf(writes(partition), log));
    }

    /** {@return the request that has written the record at this offset} */
    Optional<Produced> writeAt(LeaderLog log, long offset) {
        long baseOffset = log.batch(log.indexFrom(offset)).baseOffset();
        return writes(log.partition()).stream()
                .filter(write -> write.offset() == baseOffset && log.has(write))
                .findFirst();
    }

    /** {@return the abort of the transaction that has the record at this offset; empty if the history does not have its write} */
    Optional<Decision> abortOf(LeaderLog log, long offset) {
        return writeAt(log, offset).map(write -> Decision.abort(write.batch().producer(), write.call()));
    }

    List<Fetched> reads(PartitionId partition) {
        return reads.getOrDefault(partition, List.of());
    }

    /** {@return the acknowledged end of the transaction that an answered request belongs to; empty if its first end got no such answer} */
    Optional<TransactionEnded> endOfTransaction(ProducerEpoch producer, Call part) {
        List<TransactionEnded> ends = endings.getOrDefault(producer, List.of());
        int index = Search.firstIndex(ends, end -> end.call().beginMicros() > part.lastMicros());
        return part.isOk() && index < ends.size()
                ? Optional.of(ends.get(index)).filter(end -> end.call().isOk())
                : Optional.empty();
    }

    boolean mayCoordinatorsHaveLost() {
        return mayCoordinatorsHaveLost;
    }
}

package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.RecordFaults;
import io.embeddedcluster.internal.judge.operation.Fetched;
import io.embeddedcluster.internal.kafka.BrokerNode;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.ProduceResult;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deletes and appends records at the leaders of the application's topics. Threading: any thread but an event loop. */
record BrokerRecords(EmbeddedNodes running, ClusterMetadata metadata) implements RecordFaults {

    /** Deletes all committed records. Returns false if a leader does not answer or refuses. */
    boolean deleteAll() {
        return partitions().allMatch(partition -> delete(partition, _ -> Long.MAX_VALUE));
    }

    @Override
    public boolean deleteOldest(List<String> topics) {
        Map<TopicPartition, Long> fetchedEnds = fetchedEnds();
        return partitions()
                .filter(partition -> topics.contains(partition.topic()))
                .map(partition ->
                        delete(partition, start -> Math.max(start, fetchedEnds.getOrDefault(partition, start)) + 1))
                .reduce(false, Boolean::logicalOr);
    }

    private Map<TopicPartition, Long> fetchedEnds() {
        return running.recording().operations().stream()
                .filter(Fetched.class::isInstance)
                .map(Fetched.class::cast)
                .collect(Collectors.toMap(
                        fetch -> new TopicPartition(
                                fetch.partition().topic(), fetch.partition().partition()),
                        Fetched::endOffset,
                        Math::max));
    }

    @Override
    public boolean append(TopicPartition partition, byte[] bytes) {
        return atLeader(
                partition,
                "append a record to ",
                leader -> leader.hostedReplicas()
                                .appender()
                                .appendRecord(partition, ByteBuffer.wrap(bytes), ByteBuffer.wrap(bytes))
                        instanceof ProduceResult.Appended);
    }

    private Stream<TopicPartition> partitions() {
        return metadata.topics().values().stream()
                .filter(ClusterMetadata.Topic::isOfApplication)
                .flatMap(topic -> topic.partitions().stream()
                        .map(partition -> new TopicPartition(topic.name(), partition.number())));
    }

    /** @param end gets the log start offset, and returns the first offset to keep. Only committed records go */
    private boolean delete(TopicPartition partition, LongUnaryOperator end) {
        return atLeader(
                partition,
                "delete the records of ",
                leader -> leader.replica(partition)
                        .map(replica -> Math.min(end.applyAsLong(replica.logStartOffset()), replica.highWatermark()))
                        .filter(offset -> leader.hostedReplicas()
                                        .deleter()
                                        .delete(partition, offset)
                                        .error()
                                == ErrorCode.NONE)
                        .isPresent());
    }

    private boolean atLeader(TopicPartition partition, String what, Predicate<BrokerNode> action) {
        return Stream.ofNullable(metadata.topics().get(partition.topic()))
                .flatMap(topic -> topic.partitions().stream())
                .filter(known -> known.number() == partition.partition())
                .flatMapToInt(known -> known.leader().stream())
                .anyMatch(leader -> running.broker(leader)
                        .ask(what + partition, program -> action.test(program.node()))
                        .orElse(false));
    }
}

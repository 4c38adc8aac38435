package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.kafka.BrokerNode;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.share.SharePartitionView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The records of share groups at the leaders of their partitions. Threading: any thread but an event loop. */
record BrokerShares(EmbeddedNodes running) {
    private static final long UNKNOWN = SharePartitionState.UNKNOWN;

    /** A leader has no state before its first fetch of the group. Then the state of the share coordinator counts. */
    SharePartitionState state(String groupId, TopicPartition partition) {
        Optional<Integer> leader = running.image()
                .flatMap(image -> image.partition(partition))
                .map(PartitionImage::leader)
                .filter(id -> id != PartitionImage.NO_LEADER);
        SharePartitionView view = leader.flatMap(
                        id -> ask(id, node -> node.shares().describe(groupId, partition)))
                .or(() -> running.brokerIds().stream()
                        .flatMap(id -> ask(id, node -> node.shares().stored(groupId, partition)).stream())
                        .findFirst())
                .orElse(new SharePartitionView(UNKNOWN, List.of()));
        List<SharePartitionState.Range> ranges =
                view.ranges().stream().map(BrokerShares::range).toList();
        long lag = leader.flatMap(id -> ask(id, node -> node.replica(partition)))
                .map(log -> lag(view.startOffset(), ranges, log.logStartOffset(), log.promisedEnd()))
                .orElse(UNKNOWN);
        return new SharePartitionState(partition.topic(), partition.partition(), view.startOffset(), lag, ranges);
    }

    private static SharePartitionState.Range range(SharePartitionView.Range range) {
        return new SharePartitionState.Range(
                range.firstOffset(),
                range.lastOffset(),
                range.deliveryCount(),
                range.state().isFinal(),
                range.state() == RecordState.ACQUIRED ? range.memberId() : "");
    }

    private static long lag(long startOffset, List<SharePartitionState.Range> ranges, long logStart, long logEnd) {
        if (startOffset == UNKNOWN && logStart < logEnd) {
            return UNKNOWN;
        }
        long from = Math.max(startOffset, logStart);
        long finishedCount = ranges.stream()
                .filter(SharePartitionState.Range::isFinished)
                .mapToLong(range -> Math.max(0, range.lastOffset() + 1 - Math.max(from, range.firstOffset())))
                .sum();
        return Math.max(0, logEnd - from - finishedCount);
    }

    boolean endLocks(String groupId, Predicate<String> memberIds) {
        return running.brokers().stream()
                .map(broker -> broker.ask(
                                "end locks", program -> program.node().shares().endLocks(groupId, memberIds))
                        .orElse(false))
                .reduce(false, Boolean::logicalOr);
    }

    void endSessions(String groupId, String memberId) {
        running.brokers()
                .forEach(broker -> broker.ask("end a share session", program -> {
                    program.node().shares().endSession(groupId, memberId);
                    return true;
                }));
    }

    private <T> Optional<T> ask(int broker, Function<BrokerNode, Optional<T>> question) {
        return running.broker(broker)
                .ask("describe a share group", program -> question.apply(program.node()))
                .flatMap(answer -> answer);
    }
}

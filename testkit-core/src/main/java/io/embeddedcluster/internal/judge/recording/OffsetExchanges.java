package io.embeddedcluster.internal.judge.recording;

import io.embeddedcluster.internal.judge.operation.Committed;
import io.embeddedcluster.internal.judge.operation.OffsetRead;
import io.embeddedcluster.internal.judge.operation.PartitionId;
import io.embeddedcluster.internal.judge.operation.ProducerEpoch;
import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.server.Exchange;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetCommitResponse;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchRequest;
import io.embeddedcluster.internal.kafka.wire.message.OffsetFetchResponse;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitRequest;
import io.embeddedcluster.internal.kafka.wire.message.TxnOffsetCommitResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Records the commits of offsets, and what coordinators tell clients about committed offsets. */
final class OffsetExchanges {

    private static final short NO_ERROR = ErrorCode.NONE.code();
    private static final int NO_EPOCH = -1;

    private OffsetExchanges() {}

    static Exchange commit(Arrival arrival, OffsetCommitRequest request, Supplier<MetadataImage> newest) {
        List<Committed> commits = new ArrayList<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(each -> commits.add(new Committed(
                                arrival.call(),
                                request.groupId(),
                                arrival.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                each.committedOffset(),
                                ProducerEpoch.NONE,
                                request.memberId(),
                                request.generationIdOrMemberEpoch(),
                                NO_EPOCH))));
        arrival.begin(commits);
        return response -> {
            Map<PartitionId, Short> errors = new HashMap<>();
            ((OffsetCommitResponse) response)
                    .topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> errors.put(
                                    arrival.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                    each.errorCode())));
            end(arrival, commits, errors, newest.get());
        };
    }

    static Exchange commit(Arrival arrival, TxnOffsetCommitRequest request, Supplier<MetadataImage> newest) {
        ProducerEpoch producer = new ProducerEpoch(request.producerId(), request.producerEpoch());
        List<Committed> commits = new ArrayList<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(each -> commits.add(new Committed(
                                arrival.call(),
                                request.groupId(),
                                arrival.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                each.committedOffset(),
                                producer,
                                request.memberId(),
                                request.generationIdOrMemberEpoch(),
                                NO_EPOCH))));
        arrival.begin(commits);
        return response -> {
            Map<PartitionId, Short> errors = new HashMap<>();
            ((TxnOffsetCommitResponse) response)
                    .topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> errors.put(
                                    arrival.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                    each.errorCode())));
            end(arrival, commits, errors, newest.get());
        };
    }

    private static void end(
            Arrival arrival, List<Committed> commits, Map<PartitionId, Short> errors, MetadataImage image) {
        long micros = arrival.recording().tick();
        arrival.end(commits.stream()
                .map(commit -> errors.containsKey(commit.partition())
                        ? commit.answered(
                                micros, errors.get(commit.partition()), coordinatorEpoch(commit.group(), image))
                        : commit)
                .toList());
    }

    /** Before version 8, a request names one group, and its response has no list of groups. */
    static Exchange read(Arrival arrival, OffsetFetchRequest request) {
        return message -> {
            OffsetFetchResponse response = (OffsetFetchResponse) message;
            response.topics()
                    .forEach(topic -> topic.partitions().stream()
                            .filter(each -> response.errorCode() == NO_ERROR && each.errorCode() == NO_ERROR)
                            .forEach(each -> read(
                                    arrival,
                                    request.groupId(),
                                    arrival.partition(topic.name(), Uuid.ZERO, each.partitionIndex()),
                                    each.committedOffset())));
            response.groups()
                    .forEach(group -> group.topics()
                            .forEach(topic -> topic.partitions().stream()
                                    .filter(each -> group.errorCode() == NO_ERROR && each.errorCode() == NO_ERROR)
                                    .forEach(each -> read(
                                            arrival,
                                            group.groupId(),
                                            arrival.partition(topic.name(), topic.topicId(), each.partitionIndex()),
                                            each.committedOffset()))));
        };
    }

    private static void read(Arrival arrival, String group, PartitionId partition, long offset) {
        arrival.recording()
                .add(new OffsetRead(
                        arrival.answered(NO_ERROR),
                        group,
                        partition,
                        offset,
                        coordinatorEpoch(group, arrival.image())));
    }

    private static int coordinatorEpoch(String group, MetadataImage image) {
        int partition = CoordinatorRuntime.partitionOf(group, TopicName.CONSUMER_OFFSETS, image)
                .orElse(0);
        return image.partition(new TopicPartition(TopicName.CONSUMER_OFFSETS, partition))
                .map(PartitionImage::leaderEpoch)
                .orElse(NO_EPOCH);
    }
}

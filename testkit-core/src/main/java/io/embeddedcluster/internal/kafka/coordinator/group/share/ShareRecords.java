package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupCurrentMemberAssignmentKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupCurrentMemberAssignmentValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupCurrentMemberAssignmentValue.TopicPartitions;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMemberMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMemberMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupStatePartitionMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupStatePartitionMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupStatePartitionMetadataValue.TopicInfo;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMemberKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMemberValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMemberValue.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMetadataValue;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The records of one {@link ShareGroup} in {@code __consumer_offsets}, in Kafka's format. */
record ShareRecords(String groupId) {

    private static final short VERSION = 0;

    /** {@return the id of the group that a record belongs to; empty if it is not a record of a share group} */
    static Optional<String> groupOf(CoordinatorRecord record) {
        return Optional.ofNullable(
                switch (record.kind()) {
                    case ShareGroupMemberMetadataKey.API_KEY ->
                        record.keyAs(ShareGroupMemberMetadataKey.TYPE).groupId();
                    case ShareGroupMetadataKey.API_KEY ->
                        record.keyAs(ShareGroupMetadataKey.TYPE).groupId();
                    case ShareGroupTargetAssignmentMetadataKey.API_KEY ->
                        record.keyAs(ShareGroupTargetAssignmentMetadataKey.TYPE).groupId();
                    case ShareGroupTargetAssignmentMemberKey.API_KEY ->
                        record.keyAs(ShareGroupTargetAssignmentMemberKey.TYPE).groupId();
                    case ShareGroupCurrentMemberAssignmentKey.API_KEY ->
                        record.keyAs(ShareGroupCurrentMemberAssignmentKey.TYPE).groupId();
                    case ShareGroupStatePartitionMetadataKey.API_KEY ->
                        record.keyAs(ShareGroupStatePartitionMetadataKey.TYPE).groupId();
                    default -> null;
                });
    }

    CoordinatorRecord epoch(int epoch, long metadataHash) {
        return CoordinatorRecord.of(
                ShareGroupMetadataKey.TYPE,
                new ShareGroupMetadataKey().groupId(groupId),
                VERSION,
                new ShareGroupMetadataValue().epoch(epoch).metadataHash(metadataHash));
    }

    CoordinatorRecord targetEpoch(int epoch, long nowMillis) {
        return CoordinatorRecord.of(
                ShareGroupTargetAssignmentMetadataKey.TYPE,
                new ShareGroupTargetAssignmentMetadataKey().groupId(groupId),
                VERSION,
                new ShareGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(nowMillis));
    }

    CoordinatorRecord member(ShareMember member) {
        return CoordinatorRecord.of(
                ShareGroupMemberMetadataKey.TYPE,
                new ShareGroupMemberMetadataKey().groupId(groupId).memberId(member.memberId()),
                VERSION,
                new ShareGroupMemberMetadataValue()
                        .rackId(member.rackId())
                        .clientId(member.clientId())
                        .clientHost(member.clientHost())
                        .subscribedTopicNames(List.copyOf(member.topics())));
    }

    static @Nullable ShareMember readMember(String memberId, CoordinatorRecord record) {
        ShareGroupMemberMetadataValue value = record.valueAs(ShareGroupMemberMetadataValue.TYPE);
        return value == null
                ? null
                : new ShareMember(
                        memberId,
                        value.rackId(),
                        value.clientId(),
                        value.clientHost(),
                        new TreeSet<>(value.subscribedTopicNames()));
    }

    CoordinatorRecord target(String memberId, Assignment target) {
        return CoordinatorRecord.of(
                ShareGroupTargetAssignmentMemberKey.TYPE,
                new ShareGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId),
                VERSION,
                new ShareGroupTargetAssignmentMemberValue()
                        .topicPartitions(target.byTopic((topicId, partitions) ->
                                new TopicPartition().topicId(topicId).partitions(partitions))));
    }

    static @Nullable Assignment readTarget(CoordinatorRecord record) {
        var value = record.valueAs(ShareGroupTargetAssignmentMemberValue.TYPE);
        return value == null
                ? null
                : Assignment.of(value.topicPartitions(), TopicPartition::topicId, TopicPartition::partitions);
    }

    CoordinatorRecord progress(String memberId, ShareMember.Progress progress) {
        return CoordinatorRecord.of(
                ShareGroupCurrentMemberAssignmentKey.TYPE,
                new ShareGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId),
                VERSION,
                new ShareGroupCurrentMemberAssignmentValue()
                        .memberEpoch(progress.epoch())
                        .previousMemberEpoch(progress.previousEpoch())
                        .assignedPartitions(progress.assigned()
                                .byTopic((topicId, partitions) ->
                                        new TopicPartitions().topicId(topicId).partitions(partitions))));
    }

    static ShareMember.@Nullable Progress readProgress(CoordinatorRecord record) {
        var value = record.valueAs(ShareGroupCurrentMemberAssignmentValue.TYPE);
        return value == null
                ? null
                : new ShareMember.Progress(
                        value.memberEpoch(),
                        value.previousMemberEpoch(),
                        Assignment.of(
                                value.assignedPartitions(), TopicPartitions::topicId, TopicPartitions::partitions));
    }

    CoordinatorRecord partitions(KnownPartitions known, MetadataImage image) {
        Function<Uuid, String> name =
                topicId -> image.topic(topicId).map(TopicImage::name).orElse("<UNKNOWN>");
        BiFunction<Uuid, List<Integer>, TopicPartitionsInfo> stored = (topicId, partitions) -> new TopicPartitionsInfo()
                .topicId(topicId)
                .topicName(name.apply(topicId))
                .partitions(partitions);
        return CoordinatorRecord.of(
                ShareGroupStatePartitionMetadataKey.TYPE,
                new ShareGroupStatePartitionMetadataKey().groupId(groupId),
                VERSION,
                new ShareGroupStatePartitionMetadataValue()
                        .initializingTopics(known.initializing().byTopic(stored))
                        .initializedTopics(known.initialized().byTopic(stored))
                        .deletingTopics(known.deleting().stream()
                                .map(topicId -> new TopicInfo().topicId(topicId).topicName(name.apply(topicId)))
                                .toList()));
    }

    static KnownPartitions readPartitions(CoordinatorRecord record) {
        var value = record.valueAs(ShareGroupStatePartitionMetadataValue.TYPE);
        return value == null
                ? KnownPartitions.NONE
                : new KnownPartitions(
                        Assignment.of(
                                value.initializingTopics(),
                                TopicPartitionsInfo::topicId,
                                TopicPartitionsInfo::partitions),
                        Assignment.of(
                                value.initializedTopics(),
                                TopicPartitionsInfo::topicId,
                                TopicPartitionsInfo::partitions),
                        new TreeSet<>(value.deletingTopics().stream()
                                .map(TopicInfo::topicId)
                                .toList()));
    }

    /** {@return the records that delete a member from the log} */
    List<CoordinatorRecord> memberTombstones(ShareMember member) {
        return tombstones(
                progress(member.memberId(), ShareMember.Progress.JOINING),
                target(member.memberId(), Assignment.NONE),
                member(member));
    }

    /** {@return the records that delete the group from the log when it has no members} */
    List<CoordinatorRecord> groupTombstones(MetadataImage image) {
        return tombstones(targetEpoch(0, 0), partitions(KnownPartitions.NONE, image), epoch(0, 0));
    }

    private static List<CoordinatorRecord> tombstones(CoordinatorRecord... records) {
        return Stream.of(records)
                .map(record -> new CoordinatorRecord(record.key(), null))
                .toList();
    }
}

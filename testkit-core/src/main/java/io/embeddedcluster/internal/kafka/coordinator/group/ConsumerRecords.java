package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupCurrentMemberAssignmentKey;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupCurrentMemberAssignmentValue;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupMemberMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupMemberMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupTargetAssignmentMemberKey;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupTargetAssignmentMemberValue;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupTargetAssignmentMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ConsumerGroupTargetAssignmentMetadataValue;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The records of a {@link ConsumerGroup} in {@code __consumer_offsets}, in Kafka's format. */
final class ConsumerRecords {

    private static final short VERSION = 0;

    private ConsumerRecords() {}

    static CoordinatorRecord epoch(String groupId, int epoch, long metadataHash) {
        return CoordinatorRecord.of(
                ConsumerGroupMetadataKey.TYPE,
                new ConsumerGroupMetadataKey().groupId(groupId),
                VERSION,
                new ConsumerGroupMetadataValue().epoch(epoch).metadataHash(metadataHash));
    }

    static CoordinatorRecord epochTombstone(String groupId) {
        return CoordinatorRecord.tombstone(
                ConsumerGroupMetadataKey.TYPE, new ConsumerGroupMetadataKey().groupId(groupId));
    }

    static CoordinatorRecord targetEpoch(String groupId, int epoch, long nowMillis) {
        return CoordinatorRecord.of(
                ConsumerGroupTargetAssignmentMetadataKey.TYPE,
                new ConsumerGroupTargetAssignmentMetadataKey().groupId(groupId),
                VERSION,
                new ConsumerGroupTargetAssignmentMetadataValue()
                        .assignmentEpoch(epoch)
                        .assignmentTimestamp(nowMillis));
    }

    static CoordinatorRecord targetEpochTombstone(String groupId) {
        return CoordinatorRecord.tombstone(
                ConsumerGroupTargetAssignmentMetadataKey.TYPE,
                new ConsumerGroupTargetAssignmentMetadataKey().groupId(groupId));
    }

    static CoordinatorRecord member(String groupId, ConsumerMember member) {
        return CoordinatorRecord.of(
                ConsumerGroupMemberMetadataKey.TYPE,
                memberKey(groupId, member.memberId()),
                VERSION,
                new ConsumerGroupMemberMetadataValue()
                        .instanceId(member.identity().instanceId())
                        .rackId(member.rackId())
                        .clientId(member.clientId())
                        .clientHost(member.clientHost())
                        .subscribedTopicNames(List.copyOf(member.topics()))
                        .subscribedTopicRegex(member.pattern())
                        .rebalanceTimeoutMs((int) member.rebalanceTimeout().toMillis())
                        .serverAssignor(member.assignor())
                        .classicMemberMetadata(stored(member.classic())));
    }

    private static ConsumerGroupMemberMetadataValue.@Nullable ClassicMemberMetadata stored(
            @Nullable ClassicMemberMetadata classic) {
        return classic == null
                ? null
                : new ConsumerGroupMemberMetadataValue.ClassicMemberMetadata()
                        .sessionTimeoutMs((int) classic.sessionTimeout().toMillis())
                        .supportedProtocols(classic.protocols().stream()
                                .map(protocol -> new ConsumerGroupMemberMetadataValue.ClassicProtocol()
                                        .name(protocol.name())
                                        .metadata(protocol.metadata()))
                                .toList());
    }

    private static @Nullable ClassicMemberMetadata read(
            ConsumerGroupMemberMetadataValue.@Nullable ClassicMemberMetadata classic) {
        return classic == null
                ? null
                : new ClassicMemberMetadata(
                        Duration.ofMillis(classic.sessionTimeoutMs()),
                        classic.supportedProtocols().stream()
                                .map(protocol -> new MemberProtocol(protocol.name(), protocol.metadata()))
                                .toList());
    }

    static ConsumerMember read(String memberId, ConsumerGroupMemberMetadataValue value) {
        String pattern = value.subscribedTopicRegex();
        return new ConsumerMember(
                new MemberIdentity(memberId, value.instanceId()),
                value.rackId(),
                value.clientId(),
                value.clientHost(),
                Duration.ofMillis(value.rebalanceTimeoutMs()),
                new TreeSet<>(value.subscribedTopicNames()),
                pattern == null ? "" : pattern,
                value.serverAssignor(),
                read(value.classicMemberMetadata()));
    }

    static CoordinatorRecord target(String groupId, String memberId, Assignment target) {
        return CoordinatorRecord.of(
                ConsumerGroupTargetAssignmentMemberKey.TYPE,
                targetKey(groupId, memberId),
                VERSION,
                new ConsumerGroupTargetAssignmentMemberValue()
                        .topicPartitions(target.byTopic(
                                (topicId, partitions) -> new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                                        .topicId(topicId)
                                        .partitions(partitions))));
    }

    static Assignment read(ConsumerGroupTargetAssignmentMemberValue value) {
        return Assignment.of(
                value.topicPartitions(),
                ConsumerGroupTargetAssignmentMemberValue.TopicPartition::topicId,
                ConsumerGroupTargetAssignmentMemberValue.TopicPartition::partitions);
    }

    static CoordinatorRecord progress(String groupId, String memberId, Reconciliation progress) {
        return CoordinatorRecord.of(
                ConsumerGroupCurrentMemberAssignmentKey.TYPE,
                progressKey(groupId, memberId),
                VERSION,
                new ConsumerGroupCurrentMemberAssignmentValue()
                        .memberEpoch(progress.epoch())
                        .previousMemberEpoch(progress.previousEpoch())
                        .state(progress.state().code())
                        .assignedPartitions(stored(progress.assigned(), progress.since()))
                        .partitionsPendingRevocation(stored(progress.revoking(), progress.since())));
    }

    private static List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> stored(
            Assignment assignment, PartitionEpochs since) {
        return assignment.partitions().entrySet().stream()
                .map(topic -> new ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions()
                        .topicId(topic.getKey())
                        .partitions(List.copyOf(topic.getValue()))
                        .assignmentEpochs(topic.getValue().stream()
                                .map(partition ->
                                        since.since(topic.getKey(), partition).orElseThrow())
                                .toList()))
                .toList();
    }

    static Reconciliation read(ConsumerGroupCurrentMemberAssignmentValue value) {
        SortedMap<Uuid, SortedMap<Integer, Integer>> epochs = new TreeMap<>();
        read(epochs, value.assignedPartitions(), value.memberEpoch());
        read(epochs, value.partitionsPendingRevocation(), value.memberEpoch());
        return new Reconciliation(
                value.memberEpoch(),
                value.previousMemberEpoch(),
                Reconciliation.State.of(value.state()),
                read(value.assignedPartitions()),
                read(value.partitionsPendingRevocation()),
                new PartitionEpochs(epochs));
    }

    /** Records of brokers before 4.3 have no assignment epochs. The epoch of the member stands for them. */
    private static void read(
            SortedMap<Uuid, SortedMap<Integer, Integer>> into,
            List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> stored,
            int memberEpoch) {
        stored.forEach(topic -> {
            List<Integer> epochs = Objects.requireNonNullElse(topic.assignmentEpochs(), List.of());
            SortedMap<Integer, Integer> ofTopic = into.computeIfAbsent(topic.topicId(), id -> new TreeMap<>());
            for (int i = 0; i < topic.partitions().size(); i++) {
                ofTopic.put(topic.partitions().get(i), epochs.isEmpty() ? memberEpoch : epochs.get(i));
            }
        });
    }

    private static Assignment read(List<ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions> stored) {
        return Assignment.of(
                stored,
                ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions::topicId,
                ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions::partitions);
    }

    /** {@return the records that delete a member from the log} */
    static List<CoordinatorRecord> memberTombstones(String groupId, String memberId) {
        return List.of(
                CoordinatorRecord.tombstone(
                        ConsumerGroupCurrentMemberAssignmentKey.TYPE, progressKey(groupId, memberId)),
                CoordinatorRecord.tombstone(ConsumerGroupTargetAssignmentMemberKey.TYPE, targetKey(groupId, memberId)),
                CoordinatorRecord.tombstone(ConsumerGroupMemberMetadataKey.TYPE, memberKey(groupId, memberId)));
    }

    private static ConsumerGroupMemberMetadataKey memberKey(String groupId, String memberId) {
        return new ConsumerGroupMemberMetadataKey().groupId(groupId).memberId(memberId);
    }

    private static ConsumerGroupTargetAssignmentMemberKey targetKey(String groupId, String memberId) {
        return new ConsumerGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId);
    }

    private static ConsumerGroupCurrentMemberAssignmentKey progressKey(String groupId, String memberId) {
        return new ConsumerGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId);
    }
}

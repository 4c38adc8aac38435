package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupCurrentMemberAssignmentKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMemberMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupMetadataValue;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMemberKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMetadataKey;
import io.embeddedcluster.internal.kafka.wire.message.ShareGroupTargetAssignmentMetadataValue;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.TreeMap;

/** The state of a {@link ShareGroup} as the log contains it. Only {@link #replay} changes it, so a later coordinator gets the same state. */
public final class ShareGroupState {

    /** The epoch of a group that has never had a member. */
    private static final int FIRST_EPOCH = 1;

    private final TreeMap<String, ShareMember> members = new TreeMap<>();
    private final TreeMap<String, Assignment> targets = new TreeMap<>();
    private final TreeMap<String, ShareMember.Progress> progress = new TreeMap<>();
    private int epoch = FIRST_EPOCH;
    private long metadataHash;
    private int targetEpoch = FIRST_EPOCH;
    private long assignmentMillis;
    private KnownPartitions partitions = KnownPartitions.NONE;

    ShareGroupState() {}

    ShareGroupState(ShareGroupState other) {
        members.putAll(other.members);
        targets.putAll(other.targets);
        progress.putAll(other.progress);
        epoch = other.epoch;
        metadataHash = other.metadataHash;
        targetEpoch = other.targetEpoch;
        assignmentMillis = other.assignmentMillis;
        partitions = other.partitions;
    }

    void replay(CoordinatorRecord record) {
        switch (record.kind()) {
            case ShareGroupMetadataKey.API_KEY -> {
                ShareGroupMetadataValue value = record.valueAs(ShareGroupMetadataValue.TYPE);
                epoch = value == null ? FIRST_EPOCH : value.epoch();
                metadataHash = value == null ? 0 : value.metadataHash();
            }
            case ShareGroupTargetAssignmentMetadataKey.API_KEY -> {
                var value = record.valueAs(ShareGroupTargetAssignmentMetadataValue.TYPE);
                targetEpoch = value == null ? FIRST_EPOCH : value.assignmentEpoch();
                assignmentMillis = value == null ? 0 : value.assignmentTimestamp();
            }
            case ShareGroupMemberMetadataKey.API_KEY ->
                members.compute(
                        record.keyAs(ShareGroupMemberMetadataKey.TYPE).memberId(),
                        (id, before) -> ShareRecords.readMember(id, record));
            case ShareGroupTargetAssignmentMemberKey.API_KEY ->
                targets.compute(
                        record.keyAs(ShareGroupTargetAssignmentMemberKey.TYPE).memberId(),
                        (id, before) -> ShareRecords.readTarget(record));
            case ShareGroupCurrentMemberAssignmentKey.API_KEY ->
                progress.compute(
                        record.keyAs(ShareGroupCurrentMemberAssignmentKey.TYPE).memberId(),
                        (id, before) -> ShareRecords.readProgress(record));
            default -> partitions = ShareRecords.readPartitions(record);
        }
    }

    /** {@return the group epoch, which rises when members, topics or share-partitions change} */
    public int epoch() {
        return epoch;
    }

    /** {@return the group epoch of the last assignment} */
    public int targetEpoch() {
        return targetEpoch;
    }

    /** {@return the members, sorted by id} */
    public Collection<ShareMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    /** {@return the epoch and the partitions of a member} */
    public ShareMember.Progress progress(String memberId) {
        return progress.getOrDefault(memberId, ShareMember.Progress.JOINING);
    }

    /** {@return the share-partitions that have a state} */
    public Assignment initialized() {
        return partitions.initialized();
    }

    /** {@return Kafka's name of the group's state} */
    public String kafkaName() {
        return members.isEmpty() ? "Empty" : "Stable";
    }

    Optional<ShareMember> find(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    /** {@return the partitions that a member gets with its next heartbeat} */
    Assignment target(String memberId) {
        return targets.getOrDefault(memberId, Assignment.NONE);
    }

    /** {@return a hash of the subscribed topics at the group epoch} */
    long metadataHash() {
        return metadataHash;
    }

    /** {@return when partitions were last assigned, in milliseconds since 1970; 0 if never, or if the group was empty} */
    long assignmentMillis() {
        return assignmentMillis;
    }

    KnownPartitions partitions() {
        return partitions;
    }
}

package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.PartitionAssignor;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Subscriber;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.rules.CoordinatorRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A change of a {@link ConsumerGroup} that is not written yet: its records, and the group as it will be.
 *
 * <p>KIP-848 has three steps. A change of members or topics raises the group epoch. The coordinator assigns the partitions for this epoch.
 * Each member then reconciles its partitions with its target assignment, one step with each heartbeat.
 */
final class ConsumerGroupChange {

    private final String groupId;
    private final ConsumerGroupState state;
    private final MetadataImage image;
    private final VisibleTopics visible;
    private final CoordinatorRules rules;
    private final List<CoordinatorRecord> records = new ArrayList<>();

    ConsumerGroupChange(
            String groupId,
            ConsumerGroupState before,
            MetadataImage image,
            VisibleTopics visible,
            CoordinatorRules rules) {
        this.groupId = groupId;
        this.state = before.copy();
        this.image = image;
        this.visible = visible;
        this.rules = rules;
    }

    /** {@return the group as it will be after the change} */
    ConsumerGroupState state() {
        return state;
    }

    List<CoordinatorRecord> records() {
        return records;
    }

    private void write(CoordinatorRecord record) {
        state.replay(record);
        records.add(record);
    }

    /** A static member has come back with a new member id, and gets the partitions that were kept for it. */
    private void replace(ConsumerMember before, MemberIdentity now) {
        Assignment target = state.target(before.memberId());
        Reconciliation progress = state.progress(before.memberId());
        ConsumerRecords.memberTombstones(groupId, before.memberId()).forEach(this::write);
        write(ConsumerRecords.member(groupId, before.withIdentity(now)));
        write(ConsumerRecords.target(groupId, now.memberId(), target));
        write(ConsumerRecords.progress(groupId, now.memberId(), progress.back()));
    }

    /** Adds a member, or replaces the values of a member. */
    void update(ConsumerMember now) {
        state.findStatic(now.identity().instanceId())
                .filter(before -> !before.memberId().equals(now.memberId()))
                .ifPresent(before -> replace(before, now.identity()));
        @Nullable ConsumerMember before = state.find(now.memberId()).orElse(null);
        PartitionAssignor assignor = state.assignor();
        if (!now.equals(before)) {
            write(ConsumerRecords.member(groupId, now));
        }
        raiseEpoch(before == null || !before.hasSameSubscription(now) || state.assignor() != assignor);
    }

    /** A static member leaves, but will come back. The group keeps its partitions. */
    void leaveForAWhile(ConsumerMember member) {
        write(ConsumerRecords.progress(
                groupId, member.memberId(), state.progress(member.memberId()).leftTemporarily()));
    }

    /** Removes a member. The next assignment gives its partitions to the others. */
    void remove(ConsumerMember member) {
        ConsumerRecords.memberTombstones(groupId, member.memberId()).forEach(this::write);
        raiseEpoch(true);
    }

    /** If the group is empty, marks the assignment for its epoch as done. So the next member gets its partitions at once. */
    void completeAssignmentIfEmpty() {
        if (state.members().isEmpty() && state.isAssignmentPending()) {
            write(ConsumerRecords.targetEpoch(groupId, state.epoch(), 0));
        }
    }

    private void raiseEpoch(boolean isDue) {
        long hash = SubscribedTopics.hash(
                SubscribedTopics.of(state.members(), image, visible).partitionCounts());
        if (isDue || hash != state.metadataHash()) {
            write(ConsumerRecords.epoch(groupId, state.epoch() + 1, hash));
        }
    }

    /** Assigns the partitions for the group epoch. */
    void assign(long nowMillis) {
        SubscribedTopics topics = SubscribedTopics.of(state.members(), image, visible);
        List<Subscriber> subscribers = state.members().stream()
                .map(member -> new Subscriber(
                        member.memberId(),
                        member.identity().instanceId(),
                        topics.byMember().getOrDefault(member.memberId(), new TreeSet<>()),
                        state.target(member.memberId())))
                .toList();
        new TreeMap<>(state.assignor().assign(subscribers, topics.partitionCounts())).forEach((memberId, target) -> {
            if (!Objects.equals(target, state.target(memberId))) {
                write(ConsumerRecords.target(groupId, memberId, target));
            }
        });
        write(ConsumerRecords.targetEpoch(groupId, state.epoch(), nowMillis));
    }

    /**
     * Returns what a member keeps until the next assignment: all its partitions, except those of topics that it no longer subscribes to.
     */
    private Assignment stillWanted(String memberId) {
        SortedMap<Uuid, Integer> topics = SubscribedTopics.of(
                        state.find(memberId).stream().toList(), image, visible)
                .partitionCounts();
        return state.target(memberId).filter((topicId, partition) -> topics.containsKey(topicId));
    }

    /** Takes the next step of a member's reconciliation. */
    Reconciliation reconcile(String memberId, @Nullable Assignment owned) {
        Reconciliation before = state.progress(memberId);
        Reconciliation now = before.afterHeartbeat(
                state.targetEpoch(),
                state.isAssignmentPending() ? stillWanted(memberId) : state.target(memberId),
                (topicId, partition) -> rules.isFree(state.isHeld(topicId, partition)),
                owned);
        if (!now.equals(before)) {
            write(ConsumerRecords.progress(groupId, memberId, now));
        }
        return now;
    }
}

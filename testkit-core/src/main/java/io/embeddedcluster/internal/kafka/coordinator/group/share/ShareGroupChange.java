package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.group.SubscribedTopics;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A change of a {@link ShareGroup} that is not written yet: its records, and the group as it will be.
 *
 * <p>Several members may read one partition. So a member gets its new partitions with its next heartbeat, and waits for no other member.
 */
final class ShareGroupChange {

    private final ShareRecords format;
    private final ShareGroupState state;
    private final MetadataImage image;
    private final List<CoordinatorRecord> records = new ArrayList<>();

    ShareGroupChange(String groupId, ShareGroupState before, MetadataImage image) {
        this.format = new ShareRecords(groupId);
        this.state = new ShareGroupState(before);
        this.image = image;
    }

    /** {@return the group as it will be after the change} */
    ShareGroupState state() {
        return state;
    }

    List<CoordinatorRecord> records() {
        return records;
    }

    private void write(CoordinatorRecord record) {
        state.replay(record);
        records.add(record);
    }

    /** Adds a member, or replaces the values of a member. Raises the group epoch if the partitions must be assigned again. */
    void update(ShareMember now) {
        Optional<ShareMember> before = state.find(now.memberId());
        if (!before.equals(Optional.of(now))) {
            write(format.member(now));
        }
        if (before.filter(same -> same.topics().equals(now.topics())).isEmpty()
                || metadataHash() != state.metadataHash()
                || (state.targetEpoch() == state.epoch() && hasUnassignedPartitions())) {
            raiseEpoch();
        }
    }

    private boolean hasUnassignedPartitions() {
        Assignment left = state.initialized().sharedWith(subscribed());
        for (ShareMember member : state.members()) {
            left = left.minus(state.target(member.memberId()));
        }
        return !left.isEmpty();
    }

    /** Removes a member. The next assignment gives its partitions to the others. */
    void remove(ShareMember member) {
        format.memberTombstones(member).forEach(this::write);
        raiseEpoch();
        if (state.members().isEmpty()) {
            write(format.targetEpoch(state.epoch(), 0));
        }
    }

    void raiseEpoch() {
        write(format.epoch(state.epoch() + 1, metadataHash()));
    }

    private long metadataHash() {
        TreeMap<Uuid, Integer> partitionCounts = new TreeMap<>();
        subscribed().partitions().forEach((topicId, partitions) -> partitionCounts.put(topicId, partitions.size()));
        return SubscribedTopics.hash(partitionCounts);
    }

    /** {@return all partitions of the existing topics that members subscribe to} */
    Assignment subscribed() {
        return partitionsOf(state.members().stream()
                .flatMap(member -> member.topics().stream())
                .distinct());
    }

    private Assignment partitionsOf(Stream<String> topics) {
        return partitionsOf(topics.flatMap(name -> image.topic(name).stream()).toList());
    }

    /** {@return all partitions of these topics} */
    static Assignment partitionsOf(List<TopicImage> topics) {
        return Assignment.of(
                topics,
                TopicImage::topicId,
                topic -> IntStream.range(0, topic.partitions().size()).boxed().toList());
    }

    /** Assigns the initialized partitions for the group epoch. */
    void assign(long nowMillis) {
        SortedMap<String, Assignment> wanted = new TreeMap<>();
        state.members()
                .forEach(member -> wanted.put(
                        member.memberId(), state.initialized().sharedWith(partitionsOf(member.topics().stream()))));
        SimpleAssignor.assign(wanted, state::target).forEach((memberId, target) -> {
            if (!target.equals(state.target(memberId))) {
                write(format.target(memberId, target));
            }
        });
        write(format.targetEpoch(state.epoch(), nowMillis));
    }

    /** Gives a member its target assignment, without the topics that the member no longer subscribes to. */
    ShareMember.Progress reconcile(ShareMember member) {
        ShareMember.Progress before = state.progress(member.memberId());
        ShareMember.Progress now = new ShareMember.Progress(
                state.targetEpoch(),
                before.epoch() == state.targetEpoch() ? before.previousEpoch() : before.epoch(),
                state.target(member.memberId()).sharedWith(partitionsOf(member.topics().stream())));
        if (!now.equals(before)) {
            write(format.progress(member.memberId(), now));
        }
        return now;
    }

    /** Changes the list of share-partitions. */
    ShareGroupChange partitions(UnaryOperator<KnownPartitions> change) {
        KnownPartitions next = change.apply(state.partitions());
        if (!next.equals(state.partitions())) {
            writePartitions(next);
        }
        return this;
    }

    void writePartitions(KnownPartitions known) {
        write(format.partitions(known, image));
    }
}

package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The groups of one shard. */
final class GroupRegistry {

    private final ShardContext context;
    private final GroupSettings settings;
    private final Supplier<MetadataImage> image;
    private final GroupOffsets offsets;
    private final TreeMap<String, Group> groups = new TreeMap<>();

    GroupRegistry(ShardContext context, GroupSettings settings, Supplier<MetadataImage> image, GroupOffsets offsets) {
        this.context = context;
        this.settings = settings;
        this.image = image;
        this.offsets = offsets;
    }

    /** {@return a new list of all groups} */
    List<Group> all() {
        return List.copyOf(groups.values());
    }

    Optional<Group> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    Optional<ClassicGroup> findClassic(String groupId) {
        return groups.get(groupId) instanceof ClassicGroup group ? Optional.of(group) : Optional.empty();
    }

    Optional<ConsumerGroup> findConsumer(String groupId) {
        return groups.get(groupId) instanceof ConsumerGroup group ? Optional.of(group) : Optional.empty();
    }

    /** Adds an empty classic group, in place of any group with this id. */
    ClassicGroup addClassic(String groupId) {
        ClassicGroup group = new ClassicGroup(groupId, context, new GroupJournal(groupId, context, offsets), settings);
        groups.put(groupId, group);
        return group;
    }

    /** A client that assigns partitions to itself and commits offsets has a group too. This group has no members. */
    void addIfAbsent(String groupId) {
        if (!groups.containsKey(groupId)) {
            addClassic(groupId);
        }
    }

    /** Returns an empty consumer group that does not belong to the shard yet. */
    ConsumerGroup newConsumer(String groupId) {
        Consumer<StoredGeneration> downgrade = last -> addClassic(groupId).continueFrom(last);
        return new ConsumerGroup(
                groupId, context, new GroupJournal(groupId, context, offsets), settings, image, downgrade);
    }

    /** Returns an empty group that does not belong to the shard yet. */
    <G extends SpecialGroup> G newSpecial(String groupId, GroupKind<G> kind) {
        return kind.newGroup(groupId, context, new GroupJournal(groupId, context, offsets));
    }

    /** Applies a record of a special group. The first record replaces a group of another kind. */
    void replay(String groupId, GroupKind<?> kind, CoordinatorRecord record) {
        boolean isTombstone = record.value() == null;
        if (groups.get(groupId) instanceof SpecialGroup group && group.type() == kind.type()) {
            group.replay(record);
            if (isTombstone && record.kind() == kind.groupRecordKind()) {
                replayTombstone(groupId);
            }
        } else if (!isTombstone) {
            SpecialGroup group = newSpecial(groupId, kind);
            group.replay(record);
            add(group);
        }
    }

    /** Adds a group, in place of any group with this id. */
    void add(Group group) {
        groups.put(group.groupId(), group);
    }

    void remove(String groupId) {
        groups.remove(groupId);
    }

    /** Removes a group that the log has a tombstone for. If committed offsets remain, they belong to an empty classic group. */
    void replayTombstone(String groupId) {
        groups.remove(groupId);
        if (!offsets.partitions(groupId).isEmpty()) {
            addClassic(groupId);
        }
    }
}

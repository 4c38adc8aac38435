package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.coordinator.ShardContext;
import java.util.Optional;

/**
 * Makes and restores one kind of {@link SpecialGroup} for a {@link GroupShard}.
 *
 * @param <G> the class of the groups
 */
public interface GroupKind<G extends SpecialGroup> {

    /** {@return the type of the groups} */
    GroupType type();

    /** {@return the id of the group that a record belongs to; empty if the record is not for this kind of group} */
    Optional<String> groupOf(CoordinatorRecord record);

    /** {@return the kind of the record whose tombstone deletes a group} */
    short groupRecordKind();

    /** Makes a group without members. */
    G newGroup(String groupId, ShardContext context, GroupJournal journal);
}

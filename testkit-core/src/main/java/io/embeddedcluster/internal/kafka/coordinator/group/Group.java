package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A group of any kind. */
public sealed interface Group permits ClassicGroup, ConsumerGroup, SpecialGroup {

    String groupId();

    /** {@return whether the group has members; a client that has got a member id, but has not joined with it yet, is not a member} */
    boolean hasMembers();

    /** {@return when the retention of this offset began, in milliseconds since 1970; empty while the group keeps all its offsets} */
    OptionalLong retentionStart(CommittedOffset offset);

    /** {@return the topics that the members subscribe to; empty if this broker cannot read the subscriptions} */
    Optional<Set<String>> subscribedTopics();

    /** Adds a member with the classic protocol. The answer comes when the next generation begins. */
    void join(JoinRequest request, Consumer<JoinAnswer> answer);

    /** Gives a member with the classic protocol its assignment. */
    void sync(SyncRequest request, Consumer<SyncAnswer> answer);

    /** Renews the session of a member with the classic protocol. Returns REBALANCE_IN_PROGRESS if the member must join again. */
    ErrorCode heartbeat(MemberIdentity identity, int generation);

    /** Removes members. A static member can be named by its instance id alone. Returns the error of each member. */
    List<ErrorCode> leave(List<LeavingMember> leaving);

    /**
     * Checks whether a client may commit offsets of these partitions. A member must have the group's present generation or its own member
     * epoch. A client that is not a member may commit only while the group has no members.
     *
     * @param generation the generation or member epoch; -1 if the client is not a member
     * @param inTransaction whether a producer commits for the member; such a commit need not wait for the end of a rebalance
     */
    ErrorCode checkCommit(
            MemberIdentity identity, int generation, Set<TopicPartition> partitions, boolean inTransaction);

    /**
     * Checks whether a client may read the group's offsets.
     *
     * @param memberId the member id; null if the client does not claim to be a member
     */
    ErrorCode checkFetch(@Nullable String memberId, int epoch);

    /** {@return whether this member has a member epoch, and not a generation} */
    default boolean hasMemberWithEpoch(String memberId) {
        return false;
    }

    /** {@return whether clients can commit offsets for this kind of group; if they cannot, the group never expires} */
    default boolean keepsOffsets() {
        return true;
    }

    /** The metadata shows that topics have been deleted. */
    default void topicsDeleted() {}

    /** Deletes the state that the empty group has outside of this log, before the group is deleted. */
    default void prepareDeletion(Consumer<ErrorCode> answer) {
        answer.accept(ErrorCode.NONE);
    }

    GroupDescription describe();

    /** {@return the records that delete the group from the log} */
    List<CoordinatorRecord> tombstones();

    /** This broker now coordinates the group. Each member has a full session timeout for its first heartbeat. */
    void begin();

    /** Another broker now coordinates the group, or the group no longer exists. Waiting requests get this error. */
    void end(ErrorCode reason);

    /** Removes a member as if its session had timed out. Does nothing if there is no such member. */
    void expel(String memberId);
}

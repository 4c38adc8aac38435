package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRecord;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** A group with a protocol for one purpose, and with its own package: a share group or a streams group. It has no classic members. */
public non-sealed interface SpecialGroup extends Group {

    /** {@return the type of the group's {@link GroupKind}} */
    GroupType type();

    /** Applies a record of this group from the log. */
    void replay(CoordinatorRecord record);

    @Override
    default void join(JoinRequest request, Consumer<JoinAnswer> answer) {
        answer.accept(JoinAnswer.refused(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, ""));
    }

    @Override
    default void sync(SyncRequest request, Consumer<SyncAnswer> answer) {
        answer.accept(SyncAnswer.refused(ErrorCode.UNKNOWN_MEMBER_ID));
    }

    @Override
    default ErrorCode heartbeat(MemberIdentity identity, int generation) {
        return ErrorCode.UNKNOWN_MEMBER_ID;
    }

    @Override
    default List<ErrorCode> leave(List<LeavingMember> leaving) {
        return Collections.nCopies(leaving.size(), ErrorCode.UNKNOWN_MEMBER_ID);
    }
}

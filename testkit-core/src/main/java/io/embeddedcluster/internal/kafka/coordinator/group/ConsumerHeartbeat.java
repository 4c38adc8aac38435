package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import java.time.Duration;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A heartbeat of a member of a {@link ConsumerGroup}. Values that have not changed are null.
 *
 * @param identity has an empty member id if the coordinator must generate one
 * @param epoch the member epoch from the last answer, or {@link #JOIN}, {@link #LEAVE} or {@link #LEAVE_STATIC}
 * @param owned the partitions that the member reads now
 * @param mayDescribe whether the member has the right to describe a topic with this name
 */
public record ConsumerHeartbeat(
        MemberIdentity identity,
        int epoch,
        String clientId,
        String clientHost,
        @Nullable String rackId,
        @Nullable Duration rebalanceTimeout,
        @Nullable SortedSet<String> topics,
        @Nullable String pattern,
        @Nullable String assignor,
        @Nullable Assignment owned,
        Predicate<String> mayDescribe) {

    /** The epoch of a member that joins, or joins again without partitions. */
    public static final int JOIN = 0;

    /** The epoch of a member that leaves. */
    public static final int LEAVE = -1;

    /** The epoch of a static member that leaves but will come back. The group keeps its partitions. */
    public static final int LEAVE_STATIC = -2;

    /** {@return this heartbeat with a member id from the coordinator} */
    ConsumerHeartbeat withMemberId(String memberId) {
        return new ConsumerHeartbeat(
                new MemberIdentity(memberId, identity.instanceId()),
                epoch,
                clientId,
                clientHost,
                rackId,
                rebalanceTimeout,
                topics,
                pattern,
                assignor,
                owned,
                mayDescribe);
    }

    /** {@return whether the heartbeat contains all values, as after an error; the answer then contains the assignment} */
    boolean isFull() {
        return epoch == JOIN || (rebalanceTimeout != null && (topics != null || pattern != null) && owned != null);
    }
}

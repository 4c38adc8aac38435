package io.embeddedcluster.internal.kafka.coordinator.group.share;

import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * A heartbeat of a member of a {@link ShareGroup}. Values that have not changed are null.
 *
 * @param epoch the member epoch from the last answer, or {@link ConsumerHeartbeat#JOIN} or {@link ConsumerHeartbeat#LEAVE}
 */
public record ShareHeartbeat(
        String memberId,
        int epoch,
        String clientId,
        String clientHost,
        @Nullable String rackId,
        @Nullable SortedSet<String> topics) {

    /** Returns a member with the values of this heartbeat. */
    ShareMember update(Optional<ShareMember> before) {
        return new ShareMember(
                memberId,
                rackId == null ? before.map(ShareMember::rackId).orElse(null) : rackId,
                clientId,
                clientHost,
                topics == null ? before.orElseThrow().topics() : topics);
    }
}

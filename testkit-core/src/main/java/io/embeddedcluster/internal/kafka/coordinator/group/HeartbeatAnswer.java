package io.embeddedcluster.internal.kafka.coordinator.group;

import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a heartbeat of a member of a consumer group or a share group.
 *
 * @param reason explains the error to people; null if there is none
 * @param epoch the member epoch for the next heartbeats
 * @param interval the time until the next heartbeat
 * @param assignment the partitions that the member reads from now on; null if they have not changed
 */
public record HeartbeatAnswer(
        ErrorCode error,
        @Nullable String reason,
        String memberId,
        int epoch,
        Duration interval,
        @Nullable Assignment assignment) {

    /** {@return an answer with an error} */
    public static HeartbeatAnswer refused(ErrorCode error, @Nullable String reason) {
        return new HeartbeatAnswer(error, reason, "", 0, Duration.ZERO, null);
    }
}

package io.embeddedcluster.internal.kafka.coordinator.group.share;

import io.embeddedcluster.internal.kafka.coordinator.group.ConsumerHeartbeat;
import io.embeddedcluster.internal.kafka.coordinator.group.assignor.Assignment;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A member of a {@link ShareGroup}, with the values from its heartbeats.
 *
 * @param topics the names of the topics that the member subscribes to
 */
public record ShareMember(
        String memberId, @Nullable String rackId, String clientId, String clientHost, SortedSet<String> topics) {

    /** Copies the topics. */
    public ShareMember {
        topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
    }

    /**
     * The epoch and the partitions that the coordinator has sent to a member.
     *
     * @param previousEpoch the epoch that the member sends if it has missed an answer
     */
    public record Progress(int epoch, int previousEpoch, Assignment assigned) {

        static final Progress JOINING = new Progress(ConsumerHeartbeat.JOIN, ConsumerHeartbeat.LEAVE, Assignment.NONE);
    }
}

package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The partitions that one member of a share group fetches from this broker. The member's requests have successive epochs. */
public final class ShareSession {

    /** The epoch of a request that opens a session. */
    public static final int OPEN = 0;

    /** The epoch of a request that closes a session. */
    public static final int CLOSE = -1;

    private final String groupId;
    private final String memberId;
    private final Set<SharePartitionKey> partitions = new LinkedHashSet<>();
    /** The partitions of which the member knows that they have no error. */
    private final Set<SharePartitionKey> reported = new LinkedHashSet<>();
    /** The partitions whose topic existed at an earlier request. */
    private final Set<SharePartitionKey> found = new LinkedHashSet<>();

    private int nextEpoch = 1;

    ShareSession(String groupId, String memberId) {
        this.groupId = groupId;
        this.memberId = memberId;
    }

    /** {@return the group} */
    public String groupId() {
        return groupId;
    }

    /** {@return the member} */
    public String memberId() {
        return memberId;
    }

    /** Returns whether a request has the expected epoch. If so, the next request needs the next epoch. */
    boolean takeEpoch(int epoch) {
        if (epoch != nextEpoch) {
            return epoch == CLOSE;
        }
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return true;
    }

    /** Adds and removes partitions. */
    public void update(Collection<SharePartitionKey> named, Set<SharePartitionKey> forgotten) {
        partitions.addAll(named);
        List.of(partitions, reported, found).forEach(some -> some.removeAll(forgotten));
    }

    /** {@return the partitions; each request begins with another one, so that a full partition does not starve the others} */
    public List<SharePartitionKey> partitions() {
        List<SharePartitionKey> rotated = new ArrayList<>(partitions);
        Collections.rotate(rotated, 1 - nextEpoch);
        return rotated;
    }

    /** Returns the error for a partition. If its topic is deleted during the session, the error is not that of an unknown topic id. */
    public ErrorCode errorFor(SharePartitionKey key, ErrorCode error) {
        if (error != ErrorCode.UNKNOWN_TOPIC_ID) {
            found.add(key);
            return error;
        }
        return found.contains(key) ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : error;
    }

    /** Returns whether a response names a partition. It leaves out the partitions without news. */
    public boolean reports(SharePartitionKey key, Delivery delivery) {
        if (delivery.error().error() != ErrorCode.NONE) {
            reported.remove(key);
            return true;
        }
        return reported.add(key) || !delivery.acquired().isEmpty();
    }
}

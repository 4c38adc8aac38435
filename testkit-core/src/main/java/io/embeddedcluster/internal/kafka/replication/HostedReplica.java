package io.embeddedcluster.internal.kafka.replication;

import io.embeddedcluster.internal.kafka.log.PartitionLog;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replica.Replica;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A replica on this broker: its log, its role, and the latest metadata of its partition. */
final class HostedReplica {

    private final TopicPartition topicPartition;
    private final Uuid topicId;
    private final PartitionLog log;
    private final Replica replica;
    private final HostedReplicas.Lookup asLookup = new HostedReplicas.Lookup(this, ErrorCode.NONE);
    private PartitionImage partition;
    private TopicSettings settings;
    private @Nullable PartitionImage latest;
    private Set<Integer> eligible = Set.of();

    /** By node id. */
    private final TreeMap<Integer, IdleFollower> idleFollowers = new TreeMap<>();

    HostedReplica(
            TopicPartition topicPartition,
            Uuid topicId,
            PartitionLog log,
            Replica replica,
            PartitionImage partition,
            TopicSettings settings) {
        this.topicPartition = topicPartition;
        this.topicId = topicId;
        this.log = log;
        this.replica = replica;
        this.partition = partition;
        this.settings = settings;
    }

    TopicPartition topicPartition() {
        return topicPartition;
    }

    /** {@return the result of a lookup that finds this replica} */
    HostedReplicas.Lookup asLookup() {
        return asLookup;
    }

    Uuid topicId() {
        return topicId;
    }

    PartitionLog log() {
        return log;
    }

    Replica replica() {
        return replica;
    }

    /** {@return the partition's state, with the ISR changes of this broker that were accepted} */
    PartitionImage partition() {
        return partition;
    }

    /** Sets the partition's state, unless a newer one is known. */
    void partition(PartitionImage value) {
        if (value.zkVersion() >= partition.zkVersion() || value.leaderEpoch() > partition.leaderEpoch()) {
            partition = value;
        }
    }

    /** Takes in the metadata of this replica. Returns whether anything has changed since the last call. */
    boolean takeMetadata(PartitionImage now, TopicSettings itsSettings, Set<Integer> eligibleBrokers) {
        boolean isUnchanged = now.equals(latest) && itsSettings.equals(settings) && eligibleBrokers.equals(eligible);
        latest = now;
        eligible = eligibleBrokers;
        return !isUnchanged;
    }

    /** Takes in the settings of the topic and of this broker. Returns whether they are new. */
    boolean takeSettings(TopicSettings value) {
        boolean areNew = !value.equals(settings);
        settings = value;
        return areNew;
    }

    TopicSettings settings() {
        return settings;
    }

    /** Wakes this follower at the next change of the replica. */
    void addIdle(int nodeId, IdleFollower follower) {
        wakeFollower(nodeId);
        idleFollowers.put(nodeId, follower);
    }

    /** Wakes the follower, if it is idle. */
    void wakeFollower(int nodeId) {
        IdleFollower follower = idleFollowers.remove(nodeId);
        if (follower != null) {
            follower.wake();
        }
    }

    /**
     * Wakes all idle followers. A fetch reads only changed partitions, so code that changes the offsets of the log or the role of the replica must
     * call this.
     */
    void wakeFollowers() {
        while (!idleFollowers.isEmpty()) {
            wakeFollower(idleFollowers.firstKey());
        }
    }

    /** {@return whether a request with this topic id means this replica; a zero id means that the request has only the topic's name} */
    boolean hasTopicId(Uuid requestedId) {
        return requestedId.equals(Uuid.ZERO) || topicId.equals(Uuid.ZERO) || requestedId.equals(topicId);
    }
}

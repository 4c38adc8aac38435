package io.embeddedcluster.internal.kafka.replica;

import io.embeddedcluster.internal.kafka.log.EpochEnd;
import io.embeddedcluster.internal.kafka.log.LogView;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.replica.ReplicaEffect.BecomeFollower;
import io.embeddedcluster.internal.kafka.replica.ReplicaEffect.BecomeLeader;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One broker's replica of a partition. The partition's state decides whether it leads or follows.
 *
 * <pre>
 *   (no leader known)  --state: other leads-->  FollowerReplica  --state: we lead-->  LeaderReplica
 *                                                     ^                                   |
 *                                                     +-----------state: other leads------+
 * </pre>
 *
 * <p>A state of an older leader epoch is ignored, and so is an older state of the same epoch. The high watermark stays when the role
 * changes: a new leader begins with the one that it knew as a follower.
 *
 * <p>Threading: confined to the broker's event loop. Determinism: no clock, no randomness.
 *
 * @spec https://kafka.apache.org/documentation/#replication Apache Kafka: Replication
 */
public final class Replica {

    /** The leader epoch in a request that has none. */
    public static final int NO_EPOCH = -1;

    private final int nodeId;
    private final LogView log;
    private final BrokerRules rules;
    private ReplicaSettings settings;
    private ReplicaRole role;
    private int partitionEpoch = -1;
    private Set<Integer> aliveBrokers = Set.of();

    /**
     * Begins as a replica that does not know its leader.
     *
     * @param nodeId the node id of this broker
     * @param checkpointedHighWatermark the high watermark that was stored before the broker stopped, 0 if there is none
     */
    public Replica(
            int nodeId, LogView log, ReplicaSettings settings, BrokerRules rules, long checkpointedHighWatermark) {
        this.nodeId = nodeId;
        this.log = log;
        this.rules = rules;
        this.settings = settings;
        long highWatermark =
                Math.max(log.startOffset(), rules.highWatermarkAtStart(checkpointedHighWatermark, log.endOffset()));
        role = new FollowerReplica(PartitionState.NO_LEADER, NO_EPOCH, log, rules, highWatermark);
    }

    /** {@return this replica as the leader; empty if it follows} */
    public Optional<LeaderReplica> leader() {
        return role.asLeader();
    }

    /** {@return this replica as a follower; empty if it leads} */
    public Optional<FollowerReplica> follower() {
        return role.asFollower();
    }

    /** {@return the current leader epoch of this replica, or -1} */
    public int leaderEpoch() {
        return role.leaderEpoch();
    }

    /** {@return the end of the records that are known to be committed; exclusive} */
    public long highWatermark() {
        return role.highWatermark();
    }

    /** {@return the end of the records that a client may know to be committed, see {@link ReplicaRole#promisedEnd}; exclusive} */
    public long promisedEnd() {
        return role.promisedEnd();
    }

    /** Applies a state from the cluster's metadata. */
    public List<ReplicaEffect> onPartitionState(PartitionState state, long nowMillis) {
        boolean isNewEpoch = state.leaderEpoch() > role.leaderEpoch();
        boolean isNewerState = state.leaderEpoch() == role.leaderEpoch() && state.partitionEpoch() > partitionEpoch();
        List<ReplicaEffect> effects = new ArrayList<>();
        if (state.leaderEpoch() == role.leaderEpoch()) {
            leader().ifPresent(leader -> effects.addAll(leader.onReplicas(state.replicas(), nowMillis)));
        }
        if (isNewEpoch || isNewerState) {
            effects.addAll(onNewerState(state, isNewEpoch, nowMillis));
        }
        return effects;
    }

    private List<ReplicaEffect> onNewerState(PartitionState state, boolean isNewEpoch, long nowMillis) {
        partitionEpoch = state.partitionEpoch();
        if (state.leader() != nodeId) {
            return becomeFollower(state);
        }
        LeaderReplica leader = leader().orElse(null);
        if (leader == null) {
            return becomeLeader(state, nowMillis);
        }
        if (!isNewEpoch) {
            return leader.onNewIsr(state, nowMillis);
        }
        List<ReplicaEffect> effects = new ArrayList<>();
        effects.add(new BecomeLeader(state.leaderEpoch()));
        effects.addAll(leader.onNewEpoch(state, nowMillis));
        return effects;
    }

    private List<ReplicaEffect> becomeLeader(PartitionState state, long nowMillis) {
        LeaderReplica leader = new LeaderReplica(nodeId, log, settings, rules, role.highWatermark(), aliveBrokers);
        role = leader;
        List<ReplicaEffect> effects = new ArrayList<>();
        effects.add(new BecomeLeader(state.leaderEpoch()));
        effects.addAll(leader.onNewEpoch(state, nowMillis));
        return effects;
    }

    private List<ReplicaEffect> becomeFollower(PartitionState state) {
        if (follower().isPresent() && role.leaderEpoch() == state.leaderEpoch()) {
            // Only the ISR has changed, which does not concern a follower.
            return List.of();
        }
        List<ReplicaEffect> effects = new ArrayList<>();
        leader().ifPresent(leader -> effects.addAll(leader.resign()));
        role = new FollowerReplica(state.leader(), state.leaderEpoch(), log, rules, role.highWatermark());
        effects.add(new BecomeFollower(state.leader(), state.leaderEpoch()));
        return List.copyOf(effects);
    }

    /**
     * Applies the set of registered brokers. A replica outside the ISR can hold back the high watermark only while its broker is
     * registered.
     *
     * @param nodeIds shared by all replicas; must not change afterwards
     */
    public List<ReplicaEffect> onAliveBrokers(Set<Integer> nodeIds, long nowMillis) {
        aliveBrokers = nodeIds;
        return leader().map(leader -> leader.onAliveBrokers(aliveBrokers, nowMillis))
                .orElse(List.of());
    }

    /** Applies changed settings. */
    public List<ReplicaEffect> onSettings(ReplicaSettings value, long nowMillis) {
        settings = value;
        return leader().map(leader -> leader.onSettings(value, nowMillis)).orElse(List.of());
    }

    /**
     * Checks the leader epoch in a request.
     *
     * @param currentLeaderEpoch the leader epoch in the request; -1 for none
     * @param needsLeader whether only the leader may serve the request
     * @return NONE, FENCED_LEADER_EPOCH, UNKNOWN_LEADER_EPOCH or NOT_LEADER_OR_FOLLOWER
     */
    public ErrorCode checkLeaderEpoch(int currentLeaderEpoch, boolean needsLeader) {
        // KIP-320: a client with an older epoch must look up the new leader. A client with a newer epoch must wait for
        // this broker.
        if (currentLeaderEpoch != NO_EPOCH && currentLeaderEpoch < role.leaderEpoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        }
        if (currentLeaderEpoch != NO_EPOCH && currentLeaderEpoch > role.leaderEpoch()) {
            return ErrorCode.UNKNOWN_LEADER_EPOCH;
        }
        return needsLeader && leader().isEmpty() ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.NONE;
    }

    /**
     * Returns the end of a leader epoch in this replica's log.
     *
     * @param currentLeaderEpoch the leader epoch in the request; -1 for none
     * @param requestedEpoch the epoch whose end is requested
     */
    public EpochEndAnswer offsetForLeaderEpoch(int currentLeaderEpoch, int requestedEpoch) {
        ErrorCode error = checkLeaderEpoch(currentLeaderEpoch, true);
        return new EpochEndAnswer(error, error == ErrorCode.NONE ? log.endOffsetFor(requestedEpoch) : EpochEnd.UNKNOWN);
    }

    private int partitionEpoch() {
        return leader().map(LeaderReplica::partitionEpoch).orElse(partitionEpoch);
    }

    /**
     * The answer to OffsetForLeaderEpoch.
     *
     * @param error NONE, or the reason why there is no answer
     * @param end the epoch's end, or {@link EpochEnd#UNKNOWN}
     */
    public record EpochEndAnswer(ErrorCode error, EpochEnd end) {}
}

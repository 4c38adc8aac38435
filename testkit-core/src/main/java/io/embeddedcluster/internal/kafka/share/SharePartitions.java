package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.coordinator.CoordinatorRuntime;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.SharePartitionKey;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareState;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.ShareStateShard;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.Result;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.replication.LeadershipListener;
import io.embeddedcluster.internal.kafka.replication.ReplicaStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The share-partitions and the share sessions on one broker. The first fetch loads a share-partition. It is dropped when the leadership
 * ends, when the share coordinator fences it, and when the last connection of its group closes.
 */
public final class SharePartitions implements LeadershipListener {

    private final ShareContext context;
    private final DeadLetterQueue deadLetters;
    private final CoordinatorRuntime<ShareStateShard> coordinator;
    private final Map<SharePartitionKey, SharePartition> loaded = new LinkedHashMap<>();
    private final Map<Member, ShareSession> sessions = new LinkedHashMap<>();

    /**
     * Begins without share-partitions, and registers for changes of leadership.
     *
     * @param coordinator the share coordinator on this broker
     */
    public SharePartitions(
            ShareContext context, DeadLetterQueue deadLetters, CoordinatorRuntime<ShareStateShard> coordinator) {
        this.context = context;
        this.deadLetters = deadLetters;
        this.coordinator = coordinator;
        context.replicas().listen(this);
    }

    /** {@return the parts of the broker} */
    public ShareContext context() {
        return context;
    }

    /** {@return the share coordinator on this broker} */
    public CoordinatorRuntime<ShareStateShard> coordinator() {
        return coordinator;
    }

    @Override
    public void leadershipBegan(TopicPartition topicPartition, int leaderEpoch) {
        // The first fetch loads the state.
    }

    @Override
    public void leadershipEnded(TopicPartition topicPartition, int leaderEpoch) {
        drop((key, share) -> share.partition().equals(topicPartition));
    }

    private void drop(BiPredicate<SharePartitionKey, SharePartition> isDropped) {
        for (Map.Entry<SharePartitionKey, SharePartition> entry : loaded.entrySet()) {
            if (isDropped.test(entry.getKey(), entry.getValue())) {
                entry.getValue().end(new ApiError(ErrorCode.NOT_LEADER_OR_FOLLOWER, null));
            }
        }
        loaded.values().removeIf(SharePartition::hasEnded);
    }

    /** Returns a share-partition for a fetch, and begins to load it if necessary. */
    public Result<SharePartition> open(SharePartitionKey key) {
        SharePartition known = loaded.get(key);
        if (known != null && !known.hasEnded()) {
            return new Result.Present<>(known);
        }
        ReplicaStatus leader = key.find(context.image().get())
                .flatMap(context.replicas()::view)
                .filter(ReplicaStatus::isLeader)
                .orElse(null);
        if (leader == null) {
            return new Result.Refused<>(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        SharePartition share = new SharePartition(
                new PartitionSource(context, key, leader.topicPartition()), leader.leaderEpoch(), deadLetters);
        loaded.put(key, share);
        share.load();
        return new Result.Present<>(share);
    }

    /**
     * Acknowledges records of one share-partition, and answers when this is stored.
     *
     * @param ranges are well-formed
     */
    public void acknowledge(
            SharePartitionKey key, String memberId, List<Acknowledgement> ranges, Consumer<ApiError> answer) {
        SharePartition share = loaded.get(key);
        if (share == null || share.hasEnded()) {
            answer.accept(new ApiError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
        } else {
            share.acknowledge(memberId, ranges, answer);
        }
    }

    /** Opens a session in place of the member's present one. The member keeps its records. */
    public Result<ShareSession> openSession(String groupId, String memberId) {
        Member member = new Member(groupId, memberId);
        sessions.remove(member);
        if (sessions.size() >= context.config().intValue("group.share.max.share.sessions")) {
            return new Result.Refused<>(ErrorCode.SHARE_SESSION_LIMIT_REACHED);
        }
        ShareSession session = new ShareSession(groupId, memberId);
        sessions.put(member, session);
        return new Result.Present<>(session);
    }

    /** Returns the session that a request with this epoch continues or closes. */
    public Result<ShareSession> continueSession(String groupId, String memberId, int epoch) {
        return session(groupId, memberId)
                .map(session -> Result.of(
                        session.takeEpoch(epoch) ? ErrorCode.NONE : ErrorCode.INVALID_SHARE_SESSION_EPOCH, session))
                .orElse(new Result.Refused<>(ErrorCode.SHARE_SESSION_NOT_FOUND));
    }

    /** {@return the session of a member} */
    public Optional<ShareSession> session(String groupId, String memberId) {
        return Optional.ofNullable(sessions.get(new Member(groupId, memberId)));
    }

    /** {@return whether the session is neither closed nor replaced} */
    public boolean isOpen(ShareSession session) {
        return sessions.get(new Member(session.groupId(), session.memberId())) == session;
    }

    /** Closes a session as its member has asked, and releases its records. */
    public void close(ShareSession session) {
        end(session, "session-closed");
    }

    /** The connection that opened a session has closed. */
    public void disconnected(ShareSession session) {
        end(session, "connection-lost");
        if (sessions.keySet().stream().noneMatch(member -> member.groupId().equals(session.groupId()))) {
            drop((key, share) -> key.groupId().equals(session.groupId()));
        }
    }

    /** Ends the session of a member as if its connection had closed. */
    public void endSession(String groupId, String memberId) {
        session(groupId, memberId).ifPresent(this::disconnected);
    }

    /** As in Kafka, the records of partitions that the session has forgotten stay locked. */
    private void end(ShareSession session, String reason) {
        if (sessions.remove(new Member(session.groupId(), session.memberId()), session)) {
            session.partitions()
                    .forEach(key -> active(key).ifPresent(share -> share.release(session.memberId(), reason)));
        }
    }

    /** Ends the locks of some members as if their time were over. Returns whether they had any. */
    public boolean endLocks(String groupId, Predicate<String> memberIds) {
        boolean hadAny = false;
        for (Map.Entry<SharePartitionKey, SharePartition> entry : loaded.entrySet()) {
            if (entry.getKey().groupId().equals(groupId) && entry.getValue().isActive()) {
                hadAny |= entry.getValue().endLocks(lock -> memberIds.test(lock.memberId));
            }
        }
        return hadAny;
    }

    /** {@return a share-partition as its leader has it; empty unless this broker has loaded it} */
    public Optional<SharePartitionView> describe(String groupId, TopicPartition partition) {
        return keyOf(groupId, partition).flatMap(this::active).map(SharePartition::view);
    }

    /** {@return a share-partition as it is stored; empty unless this broker is its share coordinator} */
    public Optional<SharePartitionView> stored(String groupId, TopicPartition partition) {
        return keyOf(groupId, partition)
                .flatMap(key -> coordinator
                        .shardOf(key.coordinatorKey())
                        .<Optional<ShareState>>fold(shard -> shard.find(key), error -> Optional.empty()))
                .map(SharePartitionView::of);
    }

    private Optional<SharePartitionKey> keyOf(String groupId, TopicPartition partition) {
        return context.image()
                .get()
                .topic(partition.topic())
                .map(topic -> new SharePartitionKey(groupId, topic.topicId(), partition.partition()));
    }

    private Optional<SharePartition> active(SharePartitionKey key) {
        return Optional.ofNullable(loaded.get(key)).filter(SharePartition::isActive);
    }

    private record Member(String groupId, String memberId) {}
}

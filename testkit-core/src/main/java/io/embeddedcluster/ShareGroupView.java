package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.GroupState;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A share group at one moment, as its coordinator and the leaders of its partitions know it.
 *
 * <p>Immutable. Threading: any thread.
 */
public final class ShareGroupView {
    /** A start offset or a lag that no broker can report now. */
    public static final long UNKNOWN = SharePartitionState.UNKNOWN;

    private final KafkaEngine engine;
    private final GroupState group;
    private final Broker coordinator;
    private final List<SharePartitionState> partitions;

    ShareGroupView(KafkaEngine engine, GroupState group, Broker coordinator, List<SharePartitionState> partitions) {
        this.engine = engine;
        this.group = group;
        this.coordinator = coordinator;
        this.partitions = partitions.stream()
                .sorted(Comparator.comparing(SharePartitionState::topic)
                        .thenComparingInt(SharePartitionState::partition))
                .toList();
    }

    /** {@return the id of the group} */
    public String id() {
        return group.groupId();
    }

    /** {@return the broker that coordinates the group} */
    public Broker coordinator() {
        return coordinator;
    }

    /** {@return the group epoch, which rises when members or subscriptions change} */
    public int epoch() {
        return group.epoch();
    }

    /** {@return the members} Several members can have the same partition. */
    public List<GroupView.Member> members() {
        return group.members().stream().map(GroupViews::view).toList();
    }

    /** {@return whether the group has members, and each member has a partition} */
    public boolean isStable() {
        return group.isStable();
    }

    /** {@return the partitions for which the group has a state, sorted by topic and number} */
    public List<Partition> partitions() {
        return partitions.stream()
                .map(each -> new Partition(each.topic(), each.partition(), each.startOffset(), each.lag()))
                .toList();
    }

    /** {@return the number of records that the group has not finished; {@link #UNKNOWN} if the lag of one partition is unknown} */
    public long lag() {
        boolean isKnown = partitions.stream().noneMatch(partition -> partition.lag() == UNKNOWN);
        return isKnown ? partitions.stream().mapToLong(SharePartitionState::lag).sum() : UNKNOWN;
    }

    /**
     * Returns the records that members hold, sorted by partition and offset. A partition whose leader is down or paused shows no locks.
     *
     * @throws UnsupportedOperationException if the engine lacks {@link EngineCapability#SHARE_LOCKS}
     */
    public List<Lock> locks() {
        engine.require(EngineCapability.SHARE_LOCKS, "a list of the locks of share group " + id());
        return partitions.stream()
                .flatMap(each -> each.ranges().stream()
                        .filter(range -> !range.holder().isEmpty())
                        .map(range -> new Lock(
                                each.topic(),
                                each.partition(),
                                range.firstOffset(),
                                range.lastOffset(),
                                range.deliveryCount(),
                                range.holder(),
                                clientOf(range.holder()))))
                .toList();
    }

    private String clientOf(String memberId) {
        return group.members().stream()
                .filter(member -> member.memberId().equals(memberId))
                .map(GroupState.Member::clientId)
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the lock of one record; empty if no member holds the record.
     *
     * @throws UnsupportedOperationException if the engine lacks {@link EngineCapability#SHARE_LOCKS}
     */
    public Optional<Lock> lockOf(String topic, int partition, long offset) {
        return locks().stream()
                .filter(lock -> lock.topic().equals(topic) && lock.partition() == partition)
                .filter(lock -> lock.firstOffset() <= offset && offset <= lock.lastOffset())
                .findFirst();
    }

    /** {@return the group in one line, without its locks} */
    @Override
    public String toString() {
        return "share group " + id() + " " + group.state() + " epoch=" + epoch() + " members="
                + group.members().stream().map(GroupState.Member::clientId).toList() + " lag="
                + (lag() == UNKNOWN ? "unknown" : lag());
    }

    /**
     * The progress of the group in one partition.
     *
     * @param startOffset the group has finished or skipped all earlier records. {@link #UNKNOWN} until the first fetch. Real brokers
     *     report the offset that they have stored, which can be behind
     * @param lag the number of offsets from the start offset on that are neither accepted nor archived. Records that a member holds count,
     *     and so do the markers that end transactions. {@link #UNKNOWN} if the partition has no leader now, or has records but no start offset
     */
    public record Partition(String topic, int partition, long startOffset, long lag) {}

    /**
     * Records that one member has acquired and not acknowledged.
     *
     * @param lastOffset inclusive
     * @param deliveryCount 1 for the first delivery
     * @param clientId the {@code client.id}; empty if the member has left the group, which does not end its locks
     */
    public record Lock(
            String topic,
            int partition,
            long firstOffset,
            long lastOffset,
            int deliveryCount,
            String memberId,
            String clientId) {
        /** {@return the lock in words, as in {@code worker-1 holds orders-0 offsets=3..7 delivery=2}} */
        @Override
        public String toString() {
            return (clientId.isEmpty() ? "former member " + memberId : clientId) + " holds " + topic + "-" + partition
                    + " offsets=" + firstOffset + ".." + lastOffset + " delivery=" + deliveryCount;
        }
    }
}

package io.embeddedcluster;

import java.util.List;
import java.util.Optional;

/**
 * A group of consumers at one moment, as its coordinator knows it.
 *
 * @param id the id of the group
 * @param coordinator the broker that coordinates the group
 * @param protocol {@code classic}; {@code consumer} if the coordinator assigns the partitions (KIP-848); {@code streams} if it assigns the
 *     tasks of Kafka Streams (KIP-1071). Each stream thread is a member of such a group, and has the input partitions of its active tasks
 * @param state as Kafka's tools show it: {@code Empty} or {@code Stable}; during a rebalance {@code PreparingRebalance} and {@code
 *     CompletingRebalance} in the classic protocol, {@code Assigning} and {@code Reconciling} in the other protocols, and {@code NotReady} while a streams group
 *     lacks a topic or has a badly partitioned topic
 * @param epoch the generation or group epoch, which rises with each rebalance; 0 for a classic group on the engine {@code
 *     existing}
 * @param members the members, in the order in which they joined
 * @param partitions all partitions that a member reads or that have a committed offset
 */
public record GroupView(
        String id,
        Broker coordinator,
        String protocol,
        String state,
        int epoch,
        List<Member> members,
        List<Partition> partitions) {

    /** The lag of a partition that has no leader now. */
    public static final long UNKNOWN = -1;

    /** Copies the lists. */
    public GroupView {
        members = List.copyOf(members);
        partitions = List.copyOf(partitions);
    }

    /** {@return whether each member has its assignment} */
    public boolean isStable() {
        return state.equals("Stable");
    }

    /** {@return the number of records that the group has not read yet; {@link #UNKNOWN} if the lag of one partition is unknown} */
    public long lag() {
        boolean isKnown = partitions.stream().noneMatch(partition -> partition.lag() == UNKNOWN);
        return isKnown ? partitions.stream().mapToLong(Partition::lag).sum() : UNKNOWN;
    }

    /**
     * A member of the group.
     *
     * @param id the member id from the coordinator
     * @param instanceId the {@code group.instance.id} of a static member
     * @param clientId the {@code client.id}
     * @param host the address of the client, for example {@code /127.0.0.1}
     * @param assignment the partitions that the member reads, for example {@code orders-0}; empty if the members are not consumers
     */
    public record Member(
            String id, Optional<String> instanceId, String clientId, String host, List<String> assignment) {

        /** Copies the list. */
        public Member {
            assignment = List.copyOf(assignment);
        }
    }

    /**
     * The progress of the group in one partition.
     *
     * @param committedOffset the next offset that the group will read; -1 if it has committed none
     * @param lag the number of offsets that the group has not read, from the beginning of the log if there is no committed offset. The
     *     markers that end transactions count too, as in Kafka's tools. {@link #UNKNOWN} if the partition has no leader now
     */
    public record Partition(String topic, int partition, long committedOffset, long lag) {}
}

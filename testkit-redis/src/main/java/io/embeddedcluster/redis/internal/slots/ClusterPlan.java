package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.data.RandomId;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The first state of a cluster, as {@code redis-cli --cluster create} makes it: the first nodes are masters with equal parts of the slots, and
 * the others are their replicas.
 */
public final class ClusterPlan {

    private final List<String> ids = new ArrayList<>();
    private final List<NodeAddress> addresses;
    private final int masterCount;

    /**
     * Plans a cluster.
     *
     * @param addresses of all nodes, the masters first
     * @param masterCount how many nodes are masters; 0 if no node knows another one, so that a user can connect them
     * @param random for the ids of the nodes
     */
    public ClusterPlan(List<NodeAddress> addresses, int masterCount, RandomGenerator random) {
        this.addresses = List.copyOf(addresses);
        this.masterCount = masterCount;
        addresses.forEach(address -> ids.add(RandomId.next(random)));
    }

    /** {@return the place of a node, by its index in the list of addresses} */
    public Seat seat(int index) {
        return new Seat(this, index);
    }

    private NodeTable tableOf(int index) {
        if (masterCount == 0) {
            return new NodeTable(
                    KnownNode.of(ids.get(index), addresses.get(index).withHost("")));
        }
        List<KnownNode> nodes = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            KnownNode node = KnownNode.of(ids.get(i), addresses.get(i));
            node.setConfigEpoch(i + 1L);
            nodes.add(node);
        }
        NodeTable table = new NodeTable(nodes.get(index));
        nodes.forEach(table::add);
        for (int i = masterCount; i < nodes.size(); i++) {
            table.setMaster(nodes.get(i), ids.get(i % masterCount));
        }
        for (int master = 0; master < masterCount; master++) {
            SlotRange slots = slotsOf(master, masterCount);
            table.assignFree(slots.from(), slots.to() + 1, nodes.get(master));
        }
        table.hearEpoch(ids.size());
        return table;
    }

    /** {@return the first slots of the master with this index} */
    public static SlotRange slotsOf(int master, int masterCount) {
        return new SlotRange(firstSlotOf(master, masterCount), firstSlotOf(master + 1, masterCount) - 1);
    }

    /** Rounds as redis-cli does: 0-5460, 5461-10922, 10923-16383. */
    private static int firstSlotOf(int master, int masterCount) {
        return (int) Math.ceil((double) master * HashSlot.COUNT / masterCount - 0.5);
    }

    /** The place of one node in the plan. */
    public record Seat(ClusterPlan plan, int index) {

        NodeAddress address() {
            return plan.addresses.get(index);
        }

        /** {@return the table with which the node starts for the first time} */
        NodeTable firstTable() {
            return plan.tableOf(index);
        }

        /** {@return whether the nodes know each other when they start for the first time} */
        boolean isConnected() {
            return plan.masterCount > 0;
        }
    }
}

package io.embeddedcluster.redis.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.InjectedFault;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves one slot to another master, with the commands of {@code redis-cli --cluster reshard}. The move stops after its first keys, and goes on when the
 * fault ends.
 *
 * @spec https://redis.io/docs/latest/commands/cluster-setslot/ CLUSTER SETSLOT, "Redis Cluster live resharding explained"
 */
final class SlotMove implements InjectedFault {

    private static final int TRANSFER_MILLIS = 4_000;

    /** After this time, the test goes on although a split hides the new owner from some servers. */
    private static final Duration GOSSIP_LIMIT = Duration.ofSeconds(5);

    private final Operator operator;
    private final int slot;

    /** A slot of the target. If a replica replaces the target, the owner of this slot is the new target. */
    private final int slotOfTarget;

    private SlotMove(Operator operator, int slot, int slotOfTarget) {
        this.operator = operator;
        this.slot = slot;
        this.slotOfTarget = slotOfTarget;
    }

    /**
     * Begins a move.
     *
     * @param firstKeys move at once; if the list is empty, half of the keys move
     */
    static SlotMove begin(Operator operator, int slot, ClusterNode target, List<Bytes> firstKeys) {
        ClusterNode source = operator.ownerOf(slot);
        int slotOfTarget = operator.firstSlotOf(target)
                .filter(first -> !target.equals(source))
                .orElseThrow(() -> new IllegalArgumentException(
                        "target: " + target.name() + " (expected: a running master with slots, other than "
                                + source.name() + ", which owns slot " + slot + ")"));
        for (ClusterNode master : operator.masters()) {
            if (!master.equals(target) && imports(operator, master, slot)) {
                throw new IllegalStateException(
                        "slot " + slot + " is moving to " + master.name() + " (expected: the end of this move first)");
            }
        }
        SlotMove move = new SlotMove(operator, slot, slotOfTarget);
        move.mark(source, target);
        long count = ((Reply.Whole) operator.send(source, "CLUSTER", "COUNTKEYSINSLOT", slot)).number();
        move.migrate(source, target, firstKeys.isEmpty() ? operator.keys(source, slot, (count + 1) / 2) : firstKeys);
        return move;
    }

    /** {@return the masters to which a slot can move} */
    static List<ClusterNode> targets(Operator operator, int slot) {
        ClusterNode owner = operator.ownerOf(slot);
        return operator.masters().stream()
                .filter(master ->
                        !master.equals(owner) && operator.firstSlotOf(master).isPresent())
                .toList();
    }

    /** {@return whether some master imports a slot} */
    static boolean isMoving(Operator operator, int slot) {
        return operator.masters().stream().anyMatch(master -> imports(operator, master, slot));
    }

    private static boolean imports(Operator operator, ClusterNode master, int slot) {
        return operator.text(master, "CLUSTER", "NODES").contains("[" + slot + "-<-");
    }

    /** The target comes first, because it must accept the clients that the source redirects. */
    private void mark(ClusterNode source, ClusterNode target) {
        String sourceId = id(source);
        String targetId = id(target);
        operator.send(target, "CLUSTER", "SETSLOT", slot, "IMPORTING", sourceId);
        operator.send(source, "CLUSTER", "SETSLOT", slot, "MIGRATING", targetId);
    }

    private String id(ClusterNode node) {
        return operator.text(node, "CLUSTER", "MYID");
    }

    /** If both masters have a key after a failover, clients have used the key of the source. So this key replaces the copy. */
    private void migrate(ClusterNode source, ClusterNode target, List<Bytes> keys) {
        int port = operator.engine().topology().server(target.id()).migrationPort();
        for (int from = 0; from < keys.size(); from += Operator.BATCH_COUNT) {
            List<Object> words =
                    new ArrayList<>(List.of("MIGRATE", LiveNodes.ADDRESS, port, "", 0, TRANSFER_MILLIS, "REPLACE"));
            if (!operator.plan().operatorLogin().isEmpty()) {
                words.add("AUTH2");
                words.addAll(operator.plan().operatorLogin());
            }
            words.add("KEYS");
            words.addAll(keys.subList(from, Math.min(keys.size(), from + Operator.BATCH_COUNT)));
            operator.send(source, words.toArray());
        }
    }

    @Override
    public long timesFired() {
        return 1;
    }

    @Override
    public void end() {
        operator.finish("the move of slot " + slot, () -> {
            ClusterNode source = operator.ownerOf(slot);
            ClusterNode target = operator.ownerOf(slotOfTarget);
            if (!source.equals(target)) {
                complete(source, target);
            }
        });
    }

    /** The loop ends, because the source sends all new keys to the target. */
    private void complete(ClusterNode source, ClusterNode target) {
        mark(source, target); // a replica that has taken over knows nothing of the move
        List<Bytes> keys = operator.keys(source, slot, Operator.BATCH_COUNT);
        while (!keys.isEmpty()) {
            migrate(source, target, keys);
            keys = operator.keys(source, slot, Operator.BATCH_COUNT);
        }
        String targetId = id(target);
        operator.send(target, "CLUSTER", "SETSLOT", slot, "NODE", targetId);
        operator.send(source, "CLUSTER", "SETSLOT", slot, "NODE", targetId);
        Polling.await("all servers know the owner of slot " + slot, GOSSIP_LIMIT, () -> operator.allKnow(slot, target));
    }
}

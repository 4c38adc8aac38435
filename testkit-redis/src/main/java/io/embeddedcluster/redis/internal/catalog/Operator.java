package io.embeddedcluster.redis.internal.catalog;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.engine.ServerPlan;
import io.embeddedcluster.redis.internal.engine.ServersEngine;
import io.embeddedcluster.redis.internal.engine.Topology;
import io.embeddedcluster.redis.internal.node.ServerRole;
import io.embeddedcluster.redis.internal.slots.SlotRange;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Reply;
import io.embeddedcluster.world.ClusterStateException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Sends the commands of an operator to the servers of either engine. Threading: any thread but an event loop. */
record Operator(ServersEngine engine, Supplier<List<ClusterNode>> nodes) {

    /** The most keys of one reply, and of one {@code MIGRATE}. */
    static final int BATCH_COUNT = 1_000;

    ServerPlan plan() {
        return engine.plan();
    }

    /**
     * Runs a command.
     *
     * @throws ClusterStateException if the server does not answer, or answers with an error
     */
    Reply send(ClusterNode node, Object... words) {
        Reply reply = engine.topology()
                .server(node.id())
                .run(Call.command(words))
                .orElseThrow(() -> new ClusterStateException(node.name() + " has not answered " + words[0]
                        + " (expected: a server that runs and is not paused)"));
        if (reply instanceof Reply.Failure failure) {
            throw new ClusterStateException(node.name() + " has refused " + words[0] + ": " + failure.text());
        }
        return reply;
    }

    /** Runs a command whose reply is a text. */
    String text(ClusterNode node, Object... words) {
        Reply reply = send(node, words);
        return reply instanceof Reply.Verbatim verbatim
                ? verbatim.text()
                : ((Reply.Bulk) reply).bytes().text();
    }

    /** {@return the first keys of a slot that a master has} */
    List<Bytes> keys(ClusterNode master, int slot, long mostCount) {
        return values(send(master, "CLUSTER", "GETKEYSINSLOT", slot, mostCount));
    }

    /** {@return some keys of a master, sorted} */
    List<Bytes> someKeys(ClusterNode master) {
        Reply.Many cursorAndKeys = (Reply.Many) send(master, "SCAN", 0, "COUNT", BATCH_COUNT);
        return values(cursorAndKeys.elements().get(1)).stream().sorted().toList();
    }

    private static List<Bytes> values(Reply array) {
        return ((Reply.Many) array)
                .elements().stream().map(value -> ((Reply.Bulk) value).bytes()).toList();
    }

    /** {@return the masters that answer} */
    List<ClusterNode> masters() {
        List<String> names = engine.topology().masters();
        return nodes.get().stream().filter(node -> names.contains(node.name())).toList();
    }

    /** {@return the replicas that answer, and that copy this master} */
    List<ClusterNode> replicasOf(ClusterNode master) {
        return engine.topology().replicasOf(master.address()).stream()
                .map(this::node)
                .toList();
    }

    /** {@return the server that a replica copies; empty if the node is a master, or does not answer} */
    Optional<ClusterNode> masterOf(ClusterNode replica) {
        return role(replica)
                .flatMap(ServerRole::master)
                .flatMap(address -> nodes.get().stream()
                        .filter(node -> node.address().equals(address))
                        .findFirst());
    }

    /** @throws ClusterStateException if no master owns the slot */
    ClusterNode ownerOf(int slot) {
        return engine.topology()
                .masterOfSlot(slot)
                .map(this::node)
                .orElseThrow(() -> new ClusterStateException("no master owns slot " + slot));
    }

    /** {@return the role of a server; empty if it does not answer} */
    Optional<ServerRole> role(ClusterNode node) {
        return nodes.get().contains(node) ? engine.topology().server(node.id()).role() : Optional.empty();
    }

    /** {@return whether all servers that answer name this master as the owner of a slot} */
    boolean allKnow(int slot, ClusterNode owner) {
        Topology topology = engine.topology();
        return nodes.get().stream()
                .flatMap(node -> topology.server(node.id()).ownerOf(slot).stream())
                .allMatch(known -> known.address().equals(owner.address()));
    }

    /** {@return the first slot that a master owns; empty if it owns no slot, or does not answer} */
    Optional<Integer> firstSlotOf(ClusterNode master) {
        return role(master)
                .flatMap(role -> role.claimedSlots().stream().findFirst())
                .map(SlotRange::from);
    }

    private ClusterNode node(int number) {
        return nodes.get().get(number - 1);
    }

    /** Runs the last steps of a fault. A test may have stopped a server that they need, so a failure must not hide the result of the test. */
    void finish(String fault, Runnable steps) {
        try {
            if (!engine.isClosed()) {
                steps.run();
            }
        } catch (ClusterStateException failure) {
            engine.record("operation-unfinished", fault + ": " + failure.getMessage());
            Log.of(Fault.class).warn("{} stays unfinished: {}", fault, failure.getMessage());
        }
    }
}

package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.slots.BusMessage.Body;
import io.embeddedcluster.redis.internal.slots.BusMessage.Gossip;
import io.embeddedcluster.redis.internal.slots.BusMessage.Header;
import io.embeddedcluster.redis.internal.slots.BusMessage.Heartbeat;
import io.embeddedcluster.redis.internal.slots.BusMessage.HeartbeatKind;
import io.embeddedcluster.redis.internal.slots.KnownNode.Health;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;

// Reference redis#cluster-and-sentinels: Our nodes do not speak Redis's protocols to each other. They exchange the
// testkit's own messages, without connections, TLS or logins. Nothing listens on the bus port.
/** Sends messages to other nodes. Each message tells what this node knows at this moment. */
final class Bus {

    /** Carries messages to an address. */
    @FunctionalInterface
    interface Carrier {
        void send(NodeAddress to, BusMessage message);
    }

    private final NodeAddress ownAddress;
    private final NodeTable table;
    private final LocalServer server;
    private final Carrier carrier;
    private final LongSupplier clock;
    private boolean isPaused;

    /** @param ownAddress where the other nodes reach this one */
    Bus(NodeAddress ownAddress, NodeTable table, LocalServer server, Carrier carrier, LongSupplier clock) {
        this.ownAddress = ownAddress;
        this.table = table;
        this.server = server;
        this.carrier = carrier;
        this.clock = clock;
    }

    NodeAddress ownAddress() {
        return ownAddress;
    }

    /** Sets whether the messages say that writes wait for a manual failover. */
    void setPaused(boolean isPaused) {
        this.isPaused = isPaused;
    }

    void ping(KnownNode node) {
        node.pinged(clock.getAsLong());
        sendHeartbeat(node.address(), node.isHandshake() ? HeartbeatKind.MEET : HeartbeatKind.PING);
    }

    void pong(NodeAddress to) {
        sendHeartbeat(to, HeartbeatKind.PONG);
    }

    /** Tells these nodes at once what has changed on this node. */
    void pongTo(List<KnownNode> nodes) {
        nodes.stream().filter(node -> !node.isLost() && !node.isHandshake()).forEach(node -> pong(node.address()));
    }

    private void sendHeartbeat(NodeAddress to, HeartbeatKind kind) {
        carrier.send(to, new BusMessage(header(), new Heartbeat(kind, gossip())));
    }

    private List<Gossip> gossip() {
        long now = clock.getAsLong();
        List<Gossip> gossip = new ArrayList<>();
        for (KnownNode node : table.others()) {
            if (!node.isLost() && !node.isHandshake()) {
                long pongAgeMillis = Math.max(0, now - node.pongMillis());
                gossip.add(new Gossip(node.id(), node.address(), node.health() != Health.OK, pongAgeMillis));
            }
        }
        return gossip;
    }

    void send(KnownNode node, Body body) {
        if (!node.isLost()) {
            carrier.send(node.address(), new BusMessage(header(), body));
        }
    }

    void sendToAll(Body body) {
        table.others().stream().filter(node -> !node.isHandshake()).forEach(node -> send(node, body));
    }

    private Header header() {
        KnownNode myself = table.myself();
        KnownNode master = table.shardMaster(myself);
        return new Header(
                myself.id(),
                ownAddress,
                myself.masterId(),
                table.currentEpoch(),
                master.configEpoch(),
                (BitSet) master.slots().clone(),
                server.offset(),
                isPaused);
    }
}

package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.slots.BusMessage.Gossip;
import io.embeddedcluster.redis.internal.slots.BusMessage.Header;
import io.embeddedcluster.redis.internal.slots.BusMessage.Heartbeat;
import io.embeddedcluster.redis.internal.slots.BusMessage.HeartbeatKind;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Pings the other nodes, and learns from their answers which nodes the cluster has. */
final class Heartbeats {

    /** Once in so many ticks, this node pings a random node. */
    private static final int TICKS_PER_RANDOM_PING = 10;

    private static final int RANDOM_CHOICES = 5;
    private static final long MIN_HANDSHAKE_MILLIS = 1_000;
    private static final long FORGOTTEN_MILLIS = 60_000;

    private final Surroundings around;
    private final FailureDetector detector;
    private final TreeMap<String, Long> forgottenUntil = new TreeMap<>();
    private int ticks;

    Heartbeats(Surroundings around, FailureDetector detector) {
        this.around = around;
        this.detector = detector;
    }

    void tick() {
        if (++ticks % TICKS_PER_RANDOM_PING == 0) {
            pingRandomNode();
        }
        around.table().others().forEach(this::pingIfNeeded);
    }

    /** Of some random nodes, pings the one whose last answer is the oldest. */
    private void pingRandomNode() {
        List<KnownNode> nodes = around.table().others();
        if (!nodes.isEmpty()) {
            around.random()
                    .ints(RANDOM_CHOICES, 0, nodes.size())
                    .mapToObj(nodes::get)
                    .filter(node -> !node.isLost() && !node.isHandshake() && !node.awaitsPong())
                    .min(Comparator.comparingLong(KnownNode::pongMillis))
                    .ifPresent(around.bus()::ping);
        }
    }

    private void pingIfNeeded(KnownNode node) {
        long now = around.now();
        long timeout = around.spec().nodeTimeoutMillis();
        if (node.isHandshake() && now - node.firstPingMillis() > Math.max(timeout, MIN_HANDSHAKE_MILLIS)) {
            around.table().remove(node);
        } else if (!node.isLost()
                // A message can get lost, unlike on the connections of a real server. So a ping without answer is
                // repeated.
                && (node.awaitsPong()
                        ? now - node.lastPingMillis() > timeout / 4
                        : now - node.pongMillis() > timeout / 2)) {
            around.bus().ping(node);
        }
    }

    /** Begins to talk to a node at this address, unless this node does so already. */
    void meet(NodeAddress address, String temporaryId) {
        if (around.table().all().stream()
                .noneMatch(node -> node.isHandshake() && node.address().equals(address))) {
            KnownNode node = KnownNode.handshake(temporaryId, address);
            around.table().add(node);
            around.bus().ping(node);
        }
    }

    /** Removes a node. For a minute, other nodes cannot bring it back. */
    void forget(KnownNode node) {
        forgottenUntil.put(node.id(), around.now() + FORGOTTEN_MILLIS);
        around.table().remove(node);
    }

    /** Learns which node is at the address of the sender, and answers. Adds a node only if a user has asked for it on one of the two nodes. */
    void introduce(Header header, HeartbeatKind kind) {
        NodeTable table = around.table();
        if (kind == HeartbeatKind.PONG) {
            removeHandshake(header);
        } else {
            learnOwnAddress(kind);
            if (kind == HeartbeatKind.MEET && table.find(header.sender()).isEmpty()) {
                table.add(KnownNode.of(header.sender(), header.address()));
            }
            around.bus().pong(header.address());
        }
        table.find(header.sender()).ifPresent(sender -> {
            if (!sender.address().equals(header.address())) {
                sender.setAddress(header.address());
                table.markChanged();
            }
            if (kind == HeartbeatKind.PONG) {
                detector.answered(sender);
            }
        });
    }

    private void removeHandshake(Header header) {
        NodeTable table = around.table();
        for (KnownNode node : table.others()) {
            if (!node.address().equals(header.address()) || node.id().equals(header.sender())) {
                continue;
            }
            if (node.isHandshake()) {
                table.remove(node);
                if (table.find(header.sender()).isEmpty()) {
                    table.add(KnownNode.of(header.sender(), header.address()));
                }
            } else {
                // The node has lost its disk, and has come back as another node.
                node.setAddress(NodeAddress.UNKNOWN);
                table.markChanged();
            }
        }
    }

    /** A node without a configured address learns it from the first node that reaches it. */
    private void learnOwnAddress(HeartbeatKind kind) {
        KnownNode myself = around.myself();
        if (kind == HeartbeatKind.MEET || myself.address().host().isEmpty()) {
            myself.setAddress(around.bus().ownAddress());
            around.table().markChanged();
        }
    }

    /** Learns from the sender about third nodes. */
    void receiveGossip(KnownNode sender, Heartbeat heartbeat) {
        for (Gossip gossip : heartbeat.gossip()) {
            around.table()
                    .find(gossip.id())
                    .ifPresentOrElse(known -> detector.receive(sender, known, gossip), () -> learnNode(gossip));
        }
    }

    private void learnNode(Gossip gossip) {
        long now = around.now();
        forgottenUntil.values().removeIf(until -> until < now);
        if (!forgottenUntil.containsKey(gossip.id())) {
            around.table().add(KnownNode.of(gossip.id(), gossip.address()));
        }
    }
}

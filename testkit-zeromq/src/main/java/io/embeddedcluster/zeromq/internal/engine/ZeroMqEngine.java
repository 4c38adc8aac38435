package io.embeddedcluster.zeromq.internal.engine;

import io.embeddedcluster.history.History;
import io.embeddedcluster.internal.effect.MessageSources;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.engine.live.TargetWatch;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.PortReservation;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.zeromq.internal.message.LinkHistory;
import io.embeddedcluster.zeromq.internal.message.MessageRules;
import io.embeddedcluster.zeromq.internal.wire.ConnectionView;
import io.embeddedcluster.zeromq.internal.wire.LinkNode;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs one node that passes each connection on to a socket that binds. Threading: any thread but an event loop. */
public final class ZeroMqEngine extends LiveEngine {
    private final LinkPlan plan;
    private final String boundEndpoint;
    private final NodeSlot<LinkNode> slot;
    private final NodeControl node;
    private final TargetWatch watch;
    private final MessageRules rules;
    private final LinkHistory history;

    /** Keeps other testkits away from a free endpoint; empty if the test has chosen the endpoint. */
    private final Optional<PortReservation> boundPort;

    private ZeroMqEngine(LiveNodes live, LinkPlan plan, Optional<PortReservation> boundPort) {
        super(live);
        this.plan = plan;
        this.boundPort = boundPort;
        boundEndpoint = boundPort
                .map(port -> "tcp://" + LiveNodes.ADDRESS + ":" + port.address().getPort())
                .orElse(plan.boundEndpoint());
        InetSocketAddress binder = LinkPlan.resolve(boundEndpoint);
        history = new LinkHistory(plan.name(), this);
        rules = new MessageRules(plan.name(), this, history.ledger());
        slot = live.add(
                new NodeName(plan.name()),
                plan.port(),
                new DiskPolicy(DiskSpace.unlimited(), false),
                host -> new LinkNode(
                        host,
                        binder.getHostString(),
                        binder.getPort(),
                        rules,
                        history.ledger(),
                        this::onConnectionEnded));
        if (slot.address().equals(binder)) {
            throw new IllegalArgumentException(
                    "port: " + binder.getPort() + " (expected: another port than that of the socket that binds)");
        }
        node = new SlotControl(1, slot);
        watch = new TargetWatch(slot, binder);
        slot.start();
        live.markUp();
        if (plan.port() != 0) { // otherwise no socket can connect before a call of endpoint()
            watch.catchUp();
        }
    }

    private void onConnectionEnded() {
        watch.onConnectionEnded();
    }

    /**
     * Starts a link.
     *
     * @param seed of all random numbers; 0 for a random seed
     * @throws IllegalArgumentException if the endpoint is malformed or is not of TCP
     * @throws IllegalStateException if the port is taken
     */
    public static ZeroMqEngine start(LinkPlan plan, long seed) {
        LiveNodes live = new LiveNodes(LiveNodes.seedFor(seed));
        Optional<PortReservation> boundPort = Optional.empty();
        try {
            if (plan.boundEndpoint().isEmpty()) {
                boundPort = Optional.of(PortReservation.forProcess("the socket behind " + plan.name(), 0));
            }
            return new ZeroMqEngine(live, plan, boundPort);
        } catch (RuntimeException failure) {
            boundPort.ifPresent(PortReservation::close);
            live.close();
            throw failure;
        }
    }

    /** {@return the link that the test has asked for} */
    public LinkPlan plan() {
        return plan;
    }

    /** Returns when the link refuses or accepts as the endpoint behind it does now. */
    public void catchUp() {
        watch.catchUp();
    }

    /** {@return the endpoint for the sockets that connect} */
    public String endpoint() {
        return "tcp://" + node.address();
    }

    /** {@return the endpoint for the socket that binds} */
    public String boundEndpoint() {
        return boundEndpoint;
    }

    @Override
    public String name() {
        return "ZeroMQ";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(NodeCapability.LINK_FAULTS, NodeCapability.REQUEST_FAULTS, NodeCapability.EVENTS);
    }

    @Override
    public List<NodeControl> nodes() {
        return List.of(node);
    }

    /** {@return what has become of the messages, in one line} */
    public String summary() {
        return history.ledger().summary();
    }

    @Override
    protected void forgetOwnFindings() {
        history.forgetFindings();
    }

    @Override
    public boolean hasHistory() {
        return true;
    }

    @Override
    public History history() {
        return history;
    }

    @Override
    public Optional<MessageSources> sources() {
        return Optional.of(history);
    }

    /** {@return the faults of whole messages} */
    public MessageRules rules() {
        return rules;
    }

    /** {@return the open connections and the latest ended connections, oldest first} */
    public List<ConnectionView> connections() {
        return slot.ask("list its connections", LinkNode::connections).orElse(List.of());
    }

    @Override
    protected void closeNodes() {
        Closings.runAll(List.of(
                super::closeNodes, history::close, () -> boundPort.ifPresent(PortReservation::close), rules::endAll));
    }
}

package io.embeddedcluster.internal.world;

import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.engine.live.TargetWatch;
import io.embeddedcluster.internal.engine.process.ClientRelay;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.ForeignPort;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** Runs one node that passes each connection on to a service. So a link to a service has the faults, the journal and the lane of any node. */
class LinkEngine extends LiveEngine {

    private final LiveNodes live;
    private final NodeControl node;
    private final InetSocketAddress address;
    private final TargetWatch watch;
    private volatile InetSocketAddress service;
    private volatile boolean followsService;

    LinkEngine(String name, InetSocketAddress service, long seed) {
        this(name, service, seed, (host, bytes) -> bytes);
    }

    /** @param protocol gets the relay that passes each connection as bytes, and returns the relay of the link */
    LinkEngine(String name, InetSocketAddress service, long seed, BiFunction<Host, ClientRelay, ClientRelay> protocol) {
        this(new LiveNodes(seed), name, service, protocol);
    }

    private LinkEngine(
            LiveNodes live,
            String name,
            InetSocketAddress service,
            BiFunction<Host, ClientRelay, ClientRelay> protocol) {
        super(live);
        this.live = live;
        this.service = service;
        NodeSlot<Forwarder> slot = live.add(
                new NodeName(name),
                0,
                new DiskPolicy(DiskSpace.unlimited(), false),
                host -> new Forwarder(host, protocol));
        watch = new TargetWatch(slot, service);
        address = slot.address();
        node = new SlotControl(1, slot);
        slot.start();
        live.markUp();
    }

    /** Passes all further connections on to another service, and returns the address of the link. */
    InetSocketAddress leadTo(InetSocketAddress other) {
        service = other;
        return address;
    }

    boolean hasDefect() {
        return !live.defects().isEmpty();
    }

    /** This is not the default, because a client that calls at once after a start of the service could get a refusal. */
    void refuseWhileServiceIsDown() {
        requireOpen();
        if (!ForeignPort.isVisible(service)) {
            throw new UnsupportedOperationException(
                    "the link " + node.name() + " cannot see whether " + service.getHostString() + ":"
                            + service.getPort() + " listens (expected: Linux, and a port of this machine from 1024)");
        }
        followsService = true;
        catchUp();
    }

    void catchUp() {
        if (followsService) {
            watch.catchUp();
        }
    }

    private void onConnectionEnded() {
        if (followsService) {
            watch.onConnectionEnded();
        }
    }

    @Override
    public String name() {
        return "link";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(NodeCapability.LINK_FAULTS, NodeCapability.REQUEST_FAULTS, NodeCapability.EVENTS);
    }

    @Override
    public List<NodeControl> nodes() {
        return List.of(node);
    }

    @Override
    public boolean forwardsTo(String address) {
        return address.endsWith(":" + service.getPort());
    }

    private final class Forwarder implements NodeProgram {

        private final Host host;
        private final ClientRelay relay;

        Forwarder(Host host, BiFunction<Host, ClientRelay, ClientRelay> protocol) {
            this.host = host;
            relay = protocol.apply(
                    host,
                    (client, connect) -> new LinkConversation(host, client.peer(), LinkEngine.this::onConnectionEnded)
                            .join(client, connect));
        }

        @Override
        public void start() {
            host.network().listen(client -> {
                InetSocketAddress to = service;
                return relay.join(
                        client,
                        handler -> host.network().connect(to.getAddress().getHostAddress(), to.getPort(), handler));
            });
        }

        @Override
        public void shutdown(Runnable done) {
            done.run();
        }
    }
}

package io.embeddedcluster.internal.world;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.application.Route;
import io.embeddedcluster.internal.application.RouteNode;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.NodeCapability;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveEngine;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.live.SlotControl;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs one node with a port for each node of a far cluster. So a link between two clusters has the faults, the journal and the lane of any node. */
final class ClusterLinkEngine extends LiveEngine {

    private final ClusterParts near;
    private final ClusterParts far;
    private final NodeControl node;
    private final List<Route> routes = new CopyOnWriteArrayList<>();
    private final List<Runnable> endsOfWatches = new CopyOnWriteArrayList<>();

    ClusterLinkEngine(String name, ClusterParts near, ClusterParts far, long seed) {
        this(new LiveNodes(seed), name, near, far);
    }

    private ClusterLinkEngine(LiveNodes live, String name, ClusterParts near, ClusterParts far) {
        super(live);
        this.near = near;
        this.far = far;
        NodeSlot<RouteNode> slot = live.add(
                new NodeName(name),
                0,
                new DiskPolicy(DiskSpace.unlimited(), false),
                host -> new RouteNode(host, routes, (target, peer) -> () -> {}));
        for (ClusterNode target : far.nodes()) {
            if (!routes.isEmpty()) {
                live.addPort(slot, 0);
            }
            routes.add(new Route(far, target, slot.addresses().getLast().getPort()));
        }
        routes.forEach(route -> endsOfWatches.add(route.shutWithNode(slot)));
        node = new SlotControl(1, slot);
        slot.start();
        live.markUp();
    }

    /** {@return whether the clients beside one cluster reach the other cluster over this link} */
    boolean leads(ClusterParts from, ClusterParts to) {
        return near.equals(from) && far.equals(to);
    }

    Map<String, String> properties() {
        return far.addresses().properties(Route.portsOf(routes));
    }

    @Override
    public String name() {
        return "link";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(NodeCapability.LINK_FAULTS, NodeCapability.EVENTS);
    }

    @Override
    public List<NodeControl> nodes() {
        return List.of(node);
    }

    @Override
    protected void closeNodes() {
        try {
            endsOfWatches.forEach(Runnable::run);
            endsOfWatches.clear();
        } finally {
            super.closeNodes();
        }
    }
}

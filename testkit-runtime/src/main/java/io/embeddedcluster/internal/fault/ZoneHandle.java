package io.embeddedcluster.internal.fault;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.Zone;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The handle of a zone. It changes one node after the other, through their handles. Threading: any thread but an event loop. */
public final class ZoneHandle implements Zone {

    private final String rack;
    private final Supplier<List<ClusterNode>> nodes;

    /**
     * Makes the handle of a rack.
     *
     * @param nodes the nodes that lie in the rack now
     */
    public ZoneHandle(String rack, Supplier<List<ClusterNode>> nodes) {
        this.rack = rack;
        this.nodes = nodes;
    }

    /**
     * Returns the nodes of a zone, or else the target itself.
     *
     * @throws IllegalArgumentException if the last broker of the zone has moved to another rack
     */
    public static Stream<? extends FaultTarget> members(FaultTarget target) {
        if (!(target instanceof Zone zone)) {
            return Stream.of(target);
        }
        List<ClusterNode> nodes = zone.nodes();
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException(zone.name() + " has no nodes any more (expected: a zone with nodes)");
        }
        return nodes.stream();
    }

    @Override
    public String name() {
        return "zone-" + rack;
    }

    @Override
    public String rack() {
        return rack;
    }

    @Override
    public List<ClusterNode> nodes() {
        return nodes.get();
    }

    @Override
    public void kill() {
        change("running", ClusterNode::isRunning, ClusterNode::kill);
    }

    @Override
    public void start() {
        change("down", node -> !node.isRunning(), ClusterNode::start);
    }

    @Override
    public void pause() {
        change("running and not paused", node -> node.isRunning() && !node.isPaused(), ClusterNode::pause);
    }

    @Override
    public void resume() {
        change("paused", ClusterNode::isPaused, ClusterNode::resume);
    }

    /** Begins with the last node, because brokers are clients of the quorum nodes. */
    private void change(String state, Predicate<ClusterNode> isInState, Consumer<ClusterNode> change) {
        List<ClusterNode> chosen = nodes().reversed().stream().filter(isInState).toList();
        if (chosen.isEmpty()) {
            throw new IllegalStateException("no node of " + name() + " is " + state + " (its nodes: " + nodes() + ")");
        }
        chosen.forEach(change);
    }

    @Override
    public String toString() {
        return name();
    }
}

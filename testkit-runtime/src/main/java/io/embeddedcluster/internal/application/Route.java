package io.embeddedcluster.internal.application;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.fault.ClusterParts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The way through a {@link RouteNode} to one node.
 *
 * @param port at which the {@link RouteNode} listens for this way
 */
public record Route(ClusterParts member, ClusterNode node, int port) {

    /** {@return the port of each route, by the name of its node} */
    public static Map<String, Integer> portsOf(List<Route> routes) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        routes.forEach(route -> ports.put(route.node().name(), route.port()));
        return ports;
    }

    /**
     * Lets the port refuse connections while its node does. Many clients pause after a refusal, but not after a connection that opens and closes at once.
     *
     * @return a function that ends this, and opens the port
     */
    public Runnable shutWithNode(NodeSlot<?> slot) {
        return member.engine()
                .refusal(node.name())
                .map(refusal -> refusal.watch((refuses, done) -> slot.shutPort(port, refuses, done)))
                .<Runnable>map(endOfWatch -> () -> {
                    endOfWatch.run();
                    slot.shutPort(port, false, () -> {});
                })
                .orElse(() -> {});
    }
}

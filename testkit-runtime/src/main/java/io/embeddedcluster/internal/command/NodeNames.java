package io.embeddedcluster.internal.command;

import io.embeddedcluster.fault.Clients;
import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.fault.ZoneHandle;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the nodes, zones and links that a command names. A link to a service counts as a node. Each method throws an {@link IllegalArgumentException} if
 * there is no such node or link; the message lists the nodes.
 */
public final class NodeNames {

    private static final Pattern LINK = Pattern.compile("(.+?)(<?)->(.+)");

    private final JoinedWorld world;

    NodeNames(JoinedWorld world) {
        this.world = world;
    }

    // Reference programs#arguments-of-commands: `<node>` | the name of a server, such as `broker-1`
    ClusterNode node(String name) {
        return find(
                "node",
                name,
                world.members().stream()
                        .<ClusterNode>flatMap(member -> member.nodes().stream())
                        .toList());
    }

    // Reference programs#arguments-of-commands: `<node>`, for a whole zone | the name of the zone, as in `kill zone-a`.
    // This works in `kill`, `start`, `pause`, `resume`, `split`, `isolate` and `lag`, and at either end of a `<link>`
    /** {@return the zone with this name; empty if the name does not begin as the name of a zone} */
    Optional<Zone> zone(String name) {
        if (!name.startsWith("zone-")) {
            return Optional.empty();
        }
        return Optional.of(find(
                "zone",
                name,
                world.members().stream()
                        .flatMap(member -> member.faults().zones().stream())
                        .toList()));
    }

    FaultTarget nodeOrZone(String name) {
        return zone(name).map(FaultTarget.class::cast).orElseGet(() -> node(name));
    }

    /**
     * Returns the node with this name.
     *
     * @param kind the type of the nodes, for the message
     */
    public static <N extends FaultTarget> N find(String kind, String name, List<N> nodes) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("no " + kind + " " + name + " (expected: one of " + nodes + ")"));
    }

    /** {@return the faults of the cluster that has a node; of the first cluster for the clients} */
    ClusterFaults faultsOf(FaultTarget end) {
        return world.members().stream()
                .filter(member ->
                        end instanceof Clients || ZoneHandle.members(end).anyMatch(member.nodes()::contains))
                .findFirst()
                .orElseThrow()
                .faults();
    }

    /** {@return a node, a zone, or all clients} */
    FaultTarget end(String name) {
        FaultTarget clients = world.faults().clients();
        return name.equals(clients.name()) ? clients : nodeOrZone(name);
    }

    // Reference programs#arguments-of-commands: `<link>`, a network path | `client->broker-1` for one direction, or
    // `client<->broker-1` for both directions
    /** {@return the link from one end to the other, or both links if the arrow has two heads} */
    LinkFaults link(String word) {
        Matcher link = LINK.matcher(word);
        if (!link.matches()) {
            throw new IllegalArgumentException(
                    "link: " + word + " (expected: as in client->broker-1, or client<->broker-1 for both directions)");
        }
        FaultTarget first = end(link.group(1));
        FaultTarget second = end(link.group(3));
        ClusterFaults faults = faultsOf(first instanceof Clients ? second : first);
        FaultTarget from = first instanceof Clients ? faults.clients() : first;
        FaultTarget to = second instanceof Clients ? faults.clients() : second;
        return link.group(2).isEmpty() ? faults.link(from, to) : faults.between(from, to);
    }
}

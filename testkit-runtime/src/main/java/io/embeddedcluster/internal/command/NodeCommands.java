package io.embeddedcluster.internal.command;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.StringJoiner;
import java.util.function.Consumer;

/** Commands that stop, start and pause nodes and zones. */
final class NodeCommands {

    private final JoinedWorld world;
    private final NodeNames names;

    NodeCommands(JoinedWorld world) {
        this.world = world;
        this.names = new NodeNames(world);
    }

    void addTo(CommandTable commands) {
        // Reference programs#nodes: `status` | whether each node is up, down or paused, and how many faults are active
        commands.ask("status", 0, words -> status());
        // Reference programs#nodes: `kill <node>` | ends the node as `kill -9` does
        onNodeOrZone(commands, "kill", ClusterNode::kill, Zone::kill);
        // Reference programs#nodes: `power-loss <node>` | ends the node, which loses the data that it has not synced to
        // its disk
        onNode(commands, "power-loss", ClusterNode::powerLoss);
        // Reference programs#nodes: `vanish <node>` | ends the node as a power loss does, but its connections stay open
        // and silent
        onNode(commands, "vanish", ClusterNode::vanish);
        // Reference programs#nodes: `shutdown <node>` | stops the node gracefully
        onNode(commands, "shutdown", ClusterNode::shutdown);
        // Reference programs#nodes: `start <node>` | starts a stopped node
        onNodeOrZone(commands, "start", ClusterNode::start, Zone::start);
        // Reference programs#nodes: `pause <node>` | freezes the node as SIGSTOP does
        onNodeOrZone(commands, "pause", ClusterNode::pause, Zone::pause);
        // Reference programs#nodes: `resume <node>` | lets a paused node go on
        onNodeOrZone(commands, "resume", ClusterNode::resume, Zone::resume);
        // Reference programs#nodes: `wipe <node>` | deletes the data of a stopped node
        onNode(commands, "wipe", ClusterNode::wipe);
    }

    private void onNode(CommandTable commands, String verb, Consumer<ClusterNode> action) {
        commands.order(verb + " <node>", 1, words -> action.accept(names.node(words.get(0))));
    }

    private void onNodeOrZone(CommandTable commands, String verb, Consumer<ClusterNode> atNode, Consumer<Zone> atZone) {
        commands.order(
                verb + " <node>",
                1,
                words -> names.zone(words.get(0))
                        .ifPresentOrElse(atZone, () -> atNode.accept(names.node(words.get(0)))));
    }

    private String status() {
        StringJoiner status = new StringJoiner(" ");
        world.clusters().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .forEach(node -> status.add(node.name() + "=" + state(node)));
        status.add("faults=" + world.faults().active().size());
        return status.toString();
    }

    private static String state(ClusterNode node) {
        if (!node.isRunning()) {
            return "down";
        }
        return node.isPaused() ? "paused" : "up";
    }
}

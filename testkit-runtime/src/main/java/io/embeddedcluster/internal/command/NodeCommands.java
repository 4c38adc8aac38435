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
        commands.ask("status", 0, words -> status());
        onNodeOrZone(commands, "kill", ClusterNode::kill, Zone::kill);
        onNode(commands, "power-loss", ClusterNode::powerLoss);
        onNode(commands, "vanish", ClusterNode::vanish);
        onNode(commands, "shutdown", ClusterNode::shutdown);
        onNodeOrZone(commands, "start", ClusterNode::start, Zone::start);
        onNodeOrZone(commands, "pause", ClusterNode::pause, Zone::pause);
        onNodeOrZone(commands, "resume", ClusterNode::resume, Zone::resume);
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

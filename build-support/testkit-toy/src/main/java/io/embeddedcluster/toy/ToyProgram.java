package io.embeddedcluster.toy;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.LaunchedSystem;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** The toy in a stand-alone program. It has no options. */
@Command(name = "toy", description = "Three nodes that replicate a map.")
final class ToyProgram implements LaunchedSystem {

    @Override
    public Launched start(long seed, boolean hasHistory) {
        Toy toy = new Toy(seed);
        CommandTable commands = new CommandTable("command");
        commands.ask("leader", 0, words -> toy.leader().name());
        return new Launched(
                toy,
                List.of("toy.nodes="
                        + toy.nodes().stream().map(ClusterNode::address).collect(Collectors.joining(","))),
                commands);
    }
}

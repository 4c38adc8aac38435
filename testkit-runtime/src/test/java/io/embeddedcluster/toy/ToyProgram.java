package io.embeddedcluster.toy;

import io.embeddedcluster.internal.command.ClusterProgram;
import io.embeddedcluster.internal.command.CommandLoop;
import io.embeddedcluster.internal.command.CommandTable;
import io.embeddedcluster.internal.command.HistoryCommands;
import io.embeddedcluster.internal.command.NetworkFaultCommands;
import io.embeddedcluster.internal.command.NodeCommands;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The stand-alone program: a running cluster that obeys commands from its standard input. */
final class ToyProgram {

    private ToyProgram() {}

    public static void main(String... arguments) throws Exception {
        try (Toy toy = new Toy(0)) {
            CommandTable commands = new CommandTable("command");
            new NodeCommands(toy).addTo(commands);
            new NetworkFaultCommands(toy).addTo(commands);
            new HistoryCommands(toy).addTo(commands);
            commands.ask("leader", 0, words -> toy.leader().name());
            String addresses = String.join(
                    ",", toy.nodes().stream().map(node -> node.address()).toList());
            PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            new ClusterProgram(null).announce(toy, List.of("toy.nodes=" + addresses, "seed=" + toy.seed()), out);
            new CommandLoop(commands).run(new InputStreamReader(System.in, StandardCharsets.UTF_8), out);
        }
    }
}

package io.embeddedcluster.internal.command;

import io.embeddedcluster.fault.ClusterFaults;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.FaultTarget;
import io.embeddedcluster.fault.LinkFaults;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.World;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Commands for faults between nodes, and between nodes and clients. The answer describes the fault, which lasts until it is healed. */
final class NetworkFaultCommands {

    private final World world;
    private final NodeNames names;

    NetworkFaultCommands(JoinedWorld world) {
        this.world = world;
        this.names = new NodeNames(world);
    }

    void addTo(CommandTable commands) {
        // Reference programs#network-faults: `link <name> <host:port>` | puts a proxy in front of any TCP service, as
        // `--link` does, and answers with the proxy's address. Connect your application to this address. In other
        // commands, `<name>` then works like the name of a server
        commands.ask(
                "link <name> <host:port>",
                2,
                words -> world.link(words.get(0), words.get(1)).address());
        // Reference programs#network-faults: `split <node>... \| <node>...` | no data passes between the two groups. To
        // put the clients into a group, write `client`
        commands.askWithMore("split <node>... | <node>...", 3, this::split);
        // Reference programs#network-faults: `isolate <node>` | no data passes between this node and all other nodes
        onNode(commands, "isolate", ClusterFaults::isolate);
        // Reference programs#network-faults: `refuse-clients <node>` | the node refuses new connections of clients
        onNode(commands, "refuse-clients", (faults, node) -> faults.clients().refusedBy(node));
        // Reference programs#network-faults: `ignore-clients <node>` | new connections of clients get no answer
        onNode(commands, "ignore-clients", (faults, node) -> faults.clients().ignoredBy(node));
        // Reference programs#network-faults: `lag <node> <time>` | everything that is sent to the node arrives late
        commands.ask(
                "lag <node> <time>",
                2,
                words -> inject(words.get(0), (faults, node) -> faults.lag(node, Quantities.time(words.get(1)))));
        // Reference programs#network-faults: `cut <link>` | no data passes, and the waiting data arrives when the fault
        // ends
        onLink(commands, "cut", LinkFaults::cut);
        // Reference programs#network-faults: `black-hole <link>` | all data is lost, but connections stay open
        onLink(commands, "black-hole", LinkFaults::blackHole);
        // Reference programs#network-faults: `silence <link>` | the open connections carry no more data, but stay open.
        // New connections work
        onLink(commands, "silence", LinkFaults::silence);
        // Reference programs#network-faults: `reset-sender <link>` | resets the open connections only at the sender:
        // with `client->broker-1`, the broker notices nothing
        onLink(commands, "reset-sender", LinkFaults::resetSender);
        // Reference programs#network-faults: `latency <link> <time>` | all data arrives late
        onLink(commands, "latency", "<time>", (link, word) -> link.latency(Quantities.time(word)));
        // Reference programs#network-faults: `bandwidth <link> <bytes-per-second>` | limits the link to this speed
        onLink(
                commands,
                "bandwidth",
                "<bytes-per-second>",
                (link, word) -> link.bandwidth(Quantities.whole("bytes-per-second", word, 1, Long.MAX_VALUE)));
        // Reference programs#network-faults: `loss <link> <probability>` | imitates packet loss: some data arrives
        // late, as if TCP had sent it again
        onLink(commands, "loss", "<probability>", (link, word) -> link.loss(Quantities.number("probability", word)));
        // Reference programs#network-faults: `reset <link>` | resets the open connections, once
        commands.ask("reset <link>", 1, words -> names.link(words.get(0)).reset() + " connections reset");
    }

    private void onNode(CommandTable commands, String verb, BiFunction<ClusterFaults, FaultTarget, Fault> fault) {
        commands.ask(verb + " <node>", 1, words -> inject(words.get(0), fault));
    }

    private String inject(String name, BiFunction<ClusterFaults, FaultTarget, Fault> fault) {
        FaultTarget node = names.nodeOrZone(name);
        return fault.apply(names.faultsOf(node), node).description();
    }

    private void onLink(CommandTable commands, String verb, Function<LinkFaults, Fault> fault) {
        commands.ask(
                verb + " <link>",
                1,
                words -> fault.apply(names.link(words.get(0))).description());
    }

    private void onLink(
            CommandTable commands, String verb, String quantity, BiFunction<LinkFaults, String, Fault> fault) {
        commands.ask(
                verb + " <link> " + quantity,
                2,
                words -> fault.apply(names.link(words.get(0)), words.get(1)).description());
    }

    private String split(List<String> words) {
        int bar = words.indexOf("|");
        if (bar < 1 || bar == words.size() - 1 || bar != words.lastIndexOf("|")) {
            throw new IllegalArgumentException(
                    "split needs two sides (expected: split broker-1 | broker-2 quorum-1 ...)");
        }
        return world.faults()
                .split(side(words.subList(0, bar)), side(words.subList(bar + 1, words.size())))
                .description();
    }

    private Set<FaultTarget> side(List<String> ends) {
        Set<FaultTarget> side = new LinkedHashSet<>();
        ends.forEach(name -> side.add(names.end(name)));
        return side;
    }
}

package io.embeddedcluster.internal.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.fixture.AllCommands;
import io.embeddedcluster.internal.command.CommandLoop;
import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.internal.command.LaunchedWorld;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Scripts that were written for a published version work with this version. The published versions are c08fb76 and 5056ac1. A later
 * version may add options, keys and commands, and words at the end of a command.
 */
class PublishedProgramTest {

    private static final String OPTIONS = """
            start --brokers
            start --quorum
            start --observers
            start --quorum-connect-string
            start --topic
            start --broker-config
            start --quorum-config
            start --seed
            start --ready-file
            start --broker-port-base
            start --quorum-port-base
            start --detach-input
            start --help
            demo --kills
            demo --chaos
            demo --seconds
            demo --seed
            demo --help
            """;

    private static final String KEYS = """
            bootstrap.servers
            quorum.connect
            toxiproxy.url
            cluster.id
            quorum.tls.ca
            seed
            """;

    private static final String COMMANDS = """
            status
            kill <node>
            power-loss <node>
            shutdown <node>
            start <node>
            pause <node>
            resume <node>
            wipe <node>
            leader <topic> <partition>
            controller
            quorum-leader
            coordinator <group>
            topic <name>
            group <id>
            records <topic>
            journal
            check
            await in-sync <topic> | leaders <topic> | stable <group> | members <group> <count> | no-lag <group> | completed <transactional-id> | quorum-leader
            produce <topic> <value>
            sessions
            expire <session>
            disconnect <session>
            hold <session>
            move <session> <quorum-node>
            split <node>... | <node>...
            isolate <node>
            refuse-clients <node>
            ignore-clients <node>
            lag <node> <time>
            cut <link>
            black-hole <link>
            latency <link> <time>
            bandwidth <link> <bytes-per-second>
            loss <link> <probability>
            reset <link>
            drop-request <node> <request> [<choice>...]
            hold-request <node> <request> [<choice>...]
            reset-request <node> <request> [<choice>...]
            deliver-twice <node> <request> [<choice>...]
            drop-response <node> <request> [<choice>...]
            serve-and-reset <node> <request> [<choice>...]
            crash <node> <request> [<choice>...]
            serve-and-crash <node> <request> [<choice>...]
            delay-request <node> <request> <time> [<choice>...]
            delay-response <node> <request> <time> [<choice>...]
            answer <node> <request> <error> [<choice>...]
            faults
            heal
            storm <seed> <time>
            help
            quit
            """;

    @Test
    void optionsAreThere() {
        Stream<String> options = Main.commandLine().getSubcommands().entrySet().stream()
                .flatMap(command -> command.getValue().getCommandSpec().optionsMap().keySet().stream()
                        .map(option -> command.getKey() + " " + option));
        assertThat(options).containsAll(OPTIONS.lines().toList());
    }

    @Test
    void keysAndCommandsAreThere() throws IOException {
        StringWriter help = new StringWriter();
        try (Cluster cluster =
                Cluster.builder().quorumConfig("client.portUnification", "true").start()) {
            assertThat(lines(cluster))
                    .extracting(line -> line.substring(0, line.indexOf('=')))
                    .containsAll(KEYS.lines().toList());
            new CommandLoop(AllCommands.of(cluster))
                    .run(new BufferedReader(new StringReader("help")), new PrintWriter(help));
        }
        List<String> commands =
                List.of(help.toString().strip().substring("ok ".length()).split("; ", -1));
        assertThat(COMMANDS.lines())
                .allSatisfy(published -> assertThat(commands).anyMatch(command -> command.startsWith(published)));
    }

    private static List<String> lines(Cluster cluster) {
        Cluster other = Cluster.builder().brokers(0).start();
        try (LaunchedWorld world = new LaunchedWorld()) {
            return world.add(new LaunchedSystem.Launched(
                            other, KafkaOptions.addresses(cluster), AllCommands.of(cluster)))
                    .open(List.of(), List.of());
        }
    }
}

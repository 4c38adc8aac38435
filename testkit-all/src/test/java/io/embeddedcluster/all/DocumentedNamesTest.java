package io.embeddedcluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.command.CommandLoop;
import io.embeddedcluster.internal.command.LaunchedSystem;
import io.embeddedcluster.internal.command.LaunchedWorld;
import io.embeddedcluster.internal.command.WorldProgram;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.launcher.Main;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The stand-alone programs have each option, key and command that the docs name. */
class DocumentedNamesTest {

    private static final Path DOCS = Path.of("..", "docs");
    private static final String REFERENCE = "reference/programs.md";

    private static final Set<String> KEYS = new TreeSet<>();
    private static final Set<String> COMMANDS = new TreeSet<>();

    /** Redis has other keys and commands with sentinels, and a world has only one link {@code db}. */
    @BeforeAll
    @Timeout(120)
    static void startSystemsWithAllFeatures() throws IOException {
        try (ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + service.getLocalPort();
            start(
                    "kafka --schema-registry --security plaintext --security ssl --security sasl_ssl --user shop:secret"
                            + " --broker-config ssl.client.auth=required --broker-config sasl.enabled.mechanisms=OAUTHBEARER"
                            + " --quorum-config client.portUnification=true rabbitmq --nodes 1 --tls"
                            + " redis --single --replicas 1 --sentinels 3 --sentinel-config requirepass=secret --tls --user shop:secret",
                    List.of("db=" + address),
                    List.of());
            start(
                    "redis jms --broker classic rocketmq zeromq --name feed",
                    List.of(),
                    List.of("db=postgresql://" + address + "/shop"));
        }
    }

    private static void start(String systems, List<String> links, List<String> databases) {
        CommandLine.ParseResult start = WorldProgram.commandLine()
                .parseArgs(("start " + systems).split(" ", -1))
                .subcommand();
        try (LaunchedWorld world = new LaunchedWorld()) {
            for (CommandLine.ParseResult options : start.subcommands()) {
                LaunchedSystem.Launched system =
                        ((LaunchedSystem) options.commandSpec().userObject()).start(1, false);
                world.add(system);
                KEYS.addAll(ClusterParts.of(system.cluster())
                        .addresses()
                        .directProperties(system.cluster())
                        .keySet());
            }
            world.open(links, databases).forEach(line -> KEYS.add(line.substring(0, line.indexOf('='))));
            String help = new CommandLoop(world.commands()).obey("help").line();
            COMMANDS.addAll(find("(?:^ok|;) ([a-z-]+)", help));
            for (String conditions : find("; await( [^;]*)", help)) {
                find("(?:^|\\|) ([a-z-]+)", conditions).forEach(condition -> COMMANDS.add("await " + condition));
            }
        }
    }

    @Test
    void eachOptionExists() throws IOException {
        StringBuilder text = new StringBuilder(page(REFERENCE) + page("ci.md"));
        try (Stream<Path> files = Files.walk(DOCS)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".md")).toList()) {
                Files.readAllLines(file).stream()
                        .filter(line -> line.contains("standalone.jar") || line.contains("stand-alone program"))
                        .forEach(line -> text.append(line).append('\n'));
            }
        }

        assertThat(Stream.of(WorldProgram.commandLine(), new CommandLine(Main.class))
                        .flatMap(DocumentedNamesTest::options))
                .containsAll(find("[ `](--[a-z][a-z-]*)", text.toString()));
    }

    private static Stream<String> options(CommandLine command) {
        return Stream.concat(
                command.getCommandSpec().optionsMap().keySet().stream(),
                command.getSubcommands().values().stream().flatMap(DocumentedNamesTest::options));
    }

    @Test
    void eachKeyExists() throws IOException {
        String sections =
                section("Addresses", page("reference/settings.md")) + section("Printed keys", page(REFERENCE));

        assertThat(KEYS).containsAll(find("`([a-z]+(?:\\.[a-z]+)+)`", sections));
    }

    @ParameterizedTest
    @ValueSource(strings = {"programs", "redis", "rabbitmq", "jms", "rocketmq", "zeromq"})
    void eachCommandExists(String name) throws IOException {
        String commands = section("Commands", page("reference/" + name + ".md"));
        String firstCells = String.join(" ", find("(?m)^\\|( `.*?) \\| ", commands));

        assertThat(COMMANDS).containsAll(find(" `((?:await )?[a-z][a-z-]*)", firstCells));
    }

    /** {@return the section whose heading begins with these words, with its subsections} */
    private static String section(String heading, String page) {
        return find("(?s)\n## " + heading + "(.*?)(?:\n## |\\z)", page).getFirst();
    }

    private static String page(String name) throws IOException {
        return Files.readString(DOCS.resolve(name));
    }

    /** {@return the first group of each match; fails without a match, because the test would check nothing} */
    private static List<String> find(String regex, String text) {
        List<String> found = Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(found).as("matches of %s", regex).isNotEmpty();
        return found;
    }
}

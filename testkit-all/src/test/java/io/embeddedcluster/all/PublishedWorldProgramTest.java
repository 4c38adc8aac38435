package io.embeddedcluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.command.WorldProgram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/**
 * Scripts that were written for d65314a3 work with this version. {@code published.txt} lists what such a script can use. A later version may add
 * options, keys and commands, and words at the end of a command.
 */
@Timeout(120)
class PublishedWorldProgramTest {

    private static List<String> published(String kind) throws IOException {
        try (InputStream file =
                Objects.requireNonNull(PublishedWorldProgramTest.class.getResourceAsStream("published.txt"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(kind + " "))
                    .map(line -> line.substring(kind.length() + 1))
                    .toList();
        }
    }

    /** A system has the same options after each command, and inherits those of the command. */
    private static Stream<String> options(CommandLine parent) {
        return parent.getSubcommands().entrySet().stream()
                .flatMap(command -> Stream.concat(
                        command.getValue().getCommandSpec().options().stream()
                                .filter(option -> !option.inherited())
                                .flatMap(option -> Stream.of(option.names()))
                                .map(name -> command.getKey() + " " + name),
                        options(command.getValue())));
    }

    @Test
    void optionsAreThere() throws IOException {
        assertThat(options(WorldProgram.commandLine())).containsAll(published("option"));
    }

    @Test
    void keysAndCommandsAreThere() throws Exception {
        List<String> lines = WorldProgramTest.run(
                        "start --sql db=postgresql://127.0.0.1:1/shop kafka redis --single rabbitmq --nodes 1"
                                + " jms --broker classic rocketmq zeromq",
                        "help")
                .lines();

        assertThat(lines).map(line -> line.split("=", 2)[0]).contains("ready").containsAll(published("key"));
        List<String> commands = lines.stream()
                .filter(line -> line.startsWith("ok "))
                .flatMap(help -> Stream.of(help.substring("ok ".length()).split("; ", -1)))
                .toList();
        assertThat(published("command"))
                .isNotEmpty()
                .allSatisfy(published -> assertThat(commands).anyMatch(command -> command.startsWith(published)));
    }
}

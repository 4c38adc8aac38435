package io.embeddedcluster.internal.command;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The stand-alone program that starts several systems in one world. It offers each system that is on its class path. */
@Command(
        name = "testkit-all",
        description = "Runs clusters of several systems in one process, for tests in any language.")
public final class WorldProgram {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable")
    private boolean help;

    private WorldProgram() {}

    /** Runs the command, and exits with its status: 0 for success, 1 for a failure, 2 for wrong arguments. */
    public static void main(String... arguments) {
        CommandLine start = new CommandLine(new Start());
        ServiceLoader.load(LaunchedSystem.class, LaunchedSystem.class.getClassLoader())
                .forEach(start::addSubcommand);
        System.exit(ProgramOptions.commandLine(new CommandLine(new WorldProgram()).addSubcommand(start))
                .execute(arguments));
    }

    @Command(
            name = "start",
            subcommandsRepeatable = true,
            description = {
                "Starts each system that follows with its own options, as in: start kafka --brokers 3 redis --single. "
                        + ProgramOptions.PROTOCOL
            })
    private static final class Start implements Callable<Integer> {

        @Mixin
        private ProgramOptions options = new ProgramOptions();

        @Spec
        private @Nullable CommandSpec command;

        @Override
        public Integer call() throws IOException, InterruptedException {
            CommandLine start = Objects.requireNonNull(command).commandLine();
            List<CommandLine.ParseResult> named = start.getParseResult().subcommands();
            List<String> names =
                    named.stream().map(system -> system.commandSpec().name()).toList();
            if (names.isEmpty() || Set.copyOf(names).size() < names.size()) {
                throw new CommandLine.ParameterException(
                        start,
                        "systems: " + names + " (expected: some of "
                                + start.getSubcommands().keySet() + ", each once)");
            }
            return options.run(named.stream()
                    .sorted(Comparator.comparing(system -> system.commandSpec().name()))
                    .map(system -> (LaunchedSystem) system.commandSpec().userObject())
                    .toList());
        }
    }
}

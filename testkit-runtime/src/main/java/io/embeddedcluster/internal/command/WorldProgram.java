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

    // Reference programs#programs: `testkit-all-standalone.jar` starts several systems at once. Only this program has
    // the schema registry, and the option `--sql`, which puts a proxy that understands SQL in front of your database.
    // Write no password into the URL of `--sql`.
    /** Runs the command, and exits with its status: 0 for success, 1 for a failure, 2 for wrong arguments. */
    public static void main(String... arguments) {
        System.exit(commandLine().execute(arguments));
    }

    /** {@return the commands and options of the program} */
    public static CommandLine commandLine() {
        CommandLine program = new CommandLine(new WorldProgram())
                .addSubcommand(withSystems(new Start()))
                .addSubcommand(withSystems(new RunOnce()))
                .addSubcommand(withSystems(new Explore()))
                .addSubcommand(new MergeCommand());
        // picocli would suggest any system with some equal letters.
        CommandLine.IParameterExceptionHandler usual = program.getParameterExceptionHandler();
        program.setParameterExceptionHandler(
                (problem, given) -> usual.handleParseException(withoutGuess(problem), given));
        return ProgramOptions.commandLine(program);
    }

    private static CommandLine.ParameterException withoutGuess(CommandLine.ParameterException problem) {
        CommandLine command = problem.getCommandLine();
        if (!(problem instanceof CommandLine.UnmatchedArgumentException unknown)
                || unknown.isUnknownOption()
                || !command.getCommandSpec().subcommandsRepeatable()) {
            return problem;
        }
        return new CommandLine.ParameterException(
                command,
                "system: " + unknown.getUnmatched().get(0) + " (expected: one of "
                        + command.getSubcommands().keySet()
                        + "; jms has ActiveMQ and Artemis, kafka has ZooKeeper, and --sql links a running database)");
    }

    private static CommandLine withSystems(Object command) {
        CommandLine line = new CommandLine(command);
        ServiceLoader.load(LaunchedSystem.class, LaunchedSystem.class.getClassLoader())
                .forEach(line::addSubcommand);
        return line;
    }

    /** {@return the systems that follow a command, sorted by name} */
    private static List<LaunchedSystem> systemsOf(@Nullable CommandSpec command) {
        CommandLine line = Objects.requireNonNull(command).commandLine();
        List<CommandLine.ParseResult> named = line.getParseResult().subcommands();
        List<String> names =
                named.stream().map(system -> system.commandSpec().name()).toList();
        if (names.isEmpty() || Set.copyOf(names).size() < names.size()) {
            throw new CommandLine.ParameterException(
                    line,
                    "systems: " + names + " (expected: some of "
                            + line.getSubcommands().keySet() + ", each once)");
        }
        return named.stream()
                .sorted(Comparator.comparing(system -> system.commandSpec().name()))
                .map(system -> (LaunchedSystem) system.commandSpec().userObject())
                .toList();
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
            return options.run(systemsOf(command));
        }
    }

    @Command(
            name = "run",
            subcommandsRepeatable = true,
            description = RunOptions.DESCRIPTION + " The systems follow as after start.")
    private static final class RunOnce implements Callable<Integer> {
        @Mixin
        private RunOptions options = new RunOptions();

        @Spec
        private @Nullable CommandSpec command;

        @Override
        public Integer call() throws IOException, InterruptedException {
            return options.run(systemsOf(command));
        }
    }

    @Command(
            name = "explore",
            subcommandsRepeatable = true,
            description = ExploreOptions.DESCRIPTION + " The systems follow as after start.")
    private static final class Explore implements Callable<Integer> {

        @Mixin
        private ExploreOptions options = new ExploreOptions();

        @Spec
        private @Nullable CommandSpec command;

        @Override
        public Integer call() throws IOException, InterruptedException {
            return options.run(systemsOf(command));
        }
    }
}

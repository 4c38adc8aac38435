package io.embeddedcluster.rabbitmq.internal.launcher;

import io.embeddedcluster.internal.command.ExploreOptions;
import io.embeddedcluster.internal.command.MergeCommand;
import io.embeddedcluster.internal.command.ProgramOptions;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The program {@code testkit-rabbitmq-standalone.jar}. */
@Command(
        name = "testkit-rabbitmq",
        description = "Runs a RabbitMQ cluster in one process, for tests in any language.",
        subcommands = {Main.Start.class, Main.Explore.class, MergeCommand.class})
public final class Main {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    private Main() {}

    /** Runs the command, and exits with its status: 0 for success, 1 for a failure, 2 for wrong arguments. */
    public static void main(String... arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return ProgramOptions.commandLine(new Main());
    }

    /** Starts a cluster, and then executes one command for each line of standard input. */
    @Command(name = "start", description = "Starts a RabbitMQ cluster. " + ProgramOptions.PROTOCOL)
    static final class Start implements Callable<Integer> {

        @Mixin
        private RabbitOptions system = new RabbitOptions();

        @Mixin
        private ProgramOptions options = new ProgramOptions();

        @Override
        public Integer call() throws IOException, InterruptedException {
            return options.run(List.of(system));
        }
    }

    /** Explores a test in any language. */
    @Command(name = "explore", description = ExploreOptions.DESCRIPTION)
    static final class Explore implements Callable<Integer> {

        @Mixin
        private RabbitOptions system = new RabbitOptions();

        @Mixin
        private ExploreOptions options = new ExploreOptions();

        @Override
        public Integer call() throws IOException, InterruptedException {
            return options.run(List.of(system));
        }
    }
}

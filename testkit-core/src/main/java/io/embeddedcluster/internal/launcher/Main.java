package io.embeddedcluster.internal.launcher;

import io.embeddedcluster.internal.command.MergeCommand;
import io.embeddedcluster.internal.command.ProgramOptions;
import io.embeddedcluster.internal.command.TestCommands;
import io.embeddedcluster.internal.launcher.demo.DemoCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The program {@code testkit-standalone.jar}. */
@Command(
        name = "testkit",
        description = "Runs Kafka brokers and ZooKeeper servers in one process, for tests in any language.",
        subcommands = {StartCommand.class, MergeCommand.class, DemoCommand.class})
public final class Main {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable")
    private boolean help;

    private Main() {}

    // Reference programs#programs: The programs replace the start scripts of the real servers. A script such as
    // `kafka-server-start.sh` cannot start the testkit's servers.
    /** Runs the command, and exits with its status: 0 for success, 1 for a failure, 2 for wrong arguments. */
    public static void main(String... arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return ProgramOptions.commandLine(TestCommands.addTo(new CommandLine(new Main()), KafkaOptions::new));
    }
}

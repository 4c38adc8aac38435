package io.embeddedcluster.internal.command;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The stand-alone program of one system, with the commands {@code start}, {@code run}, {@code explore} and {@code merge}. */
@Command
public final class SystemProgram {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    private SystemProgram() {}

    // Reference programs#programs: Each system has its own jar: `testkit-standalone.jar` for Kafka and ZooKeeper,
    // `testkit-redis-standalone.jar` for Redis, and so on.
    // Reference programs#programs: In a Unix shell, run `./testkit-standalone.jar` directly, without `java -jar`. The
    // first run then saves a class data sharing (CDS) archive, about 35 MB, in [the cache
    // folder](operating-systems.md#files), and later runs start faster.
    // Reference programs#programs: Inside each jar, `META-INF/NOTICE` lists the libraries that it contains, and
    // `META-INF/licenses` has their licenses.
    /**
     * Runs the command, and exits with its status: 0 for success, 1 for a failure, 2 for wrong arguments.
     *
     * @param cluster the system in words, as in {@code a RabbitMQ cluster}
     * @param options returns new options each time
     */
    public static void run(String name, String cluster, Supplier<LaunchedSystem> options, String... arguments) {
        CommandLine start = new CommandLine(new Start(options.get()));
        start.getCommandSpec().usageMessage().description("Starts " + cluster + ". " + ProgramOptions.PROTOCOL);
        CommandLine program = new CommandLine(new SystemProgram())
                .setCommandName(name)
                .addSubcommand(start)
                .addSubcommand(MergeCommand.class);
        program.getCommandSpec()
                .usageMessage()
                .description("Runs " + cluster + " in one process, for tests in any language.");
        System.exit(
                ProgramOptions.commandLine(TestCommands.addTo(program, options)).execute(arguments));
    }

    /** Starts a cluster, and then executes one command for each line of standard input. */
    @Command(name = "start")
    private static final class Start implements Callable<Integer> {

        @Mixin
        private LaunchedSystem system;

        @Mixin
        private ProgramOptions options = new ProgramOptions();

        Start(LaunchedSystem system) {
            this.system = system;
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            return options.run(List.of(system));
        }
    }
}

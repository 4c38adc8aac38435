package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.text.Shown;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The options that the stand-alone program of each system has. */
public final class ProgramOptions {

    /** Explains to the user how a program talks. */
    public static final String PROTOCOL =
            "The program prints the addresses as key=value lines and then \"ready\". After that, it reads one command per line from"
                    + " standard input, and answers each with one line that begins with \"ok\" or \"error\". \"help\" lists all commands. The end of the input or SIGTERM"
                    + " closes all clusters.";

    private static final String INPUT_ENDED =
            "the cluster is closed, because standard input ended without a command; a program that a script starts with & gets"
                    + " an empty input (expected: commands, or --detach-input to keep the cluster until SIGTERM)";

    @Mixin
    private WorldOptions ofWorld = new WorldOptions();

    @Option(
            names = "--ready-file",
            paramLabel = "<file>",
            scope = ScopeType.INHERIT,
            description = "File for the key=value lines. It exists only while the cluster is ready.")
    private @Nullable Path readyFile;

    @Option(
            names = "--detach-input",
            scope = ScopeType.INHERIT,
            description = "Ignore standard input. Only SIGTERM closes the cluster.")
    private boolean detachInput;

    @Option(
            names = "--fail-on-error",
            scope = ScopeType.INHERIT,
            description = "End with status 1 at the first command that is answered with \"error\". For scripts.")
    private boolean failOnError;

    @Option(
            names = "--history",
            scope = ScopeType.INHERIT,
            description = "Record what the clients do, for the checks and the report.")
    private boolean history;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /**
     * Returns the command line of a program. If a command fails, the program prints the reason in one line that begins with {@code error}.
     *
     * @param main the program, with the annotation {@code Command}, or its command line
     */
    public static CommandLine commandLine(Object main) {
        CommandLine line = main instanceof CommandLine made ? made : new CommandLine(main);
        CommandLine.IParameterExceptionHandler usual = line.getParameterExceptionHandler();
        return line.setParameterExceptionHandler(
                        (problem, given) -> usual.handleParseException(withoutValue(problem), given))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setOut(new Utf8Lines(System.out))
                .setErr(new Utf8Lines(System.err))
                .setExecutionStrategy(ProgramOptions::execute)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((problem, commandLine, parsed) -> {
                    String message = problem.getMessage();
                    commandLine
                            .getErr()
                            .println("error "
                                    + Shown.text(message == null || message.isBlank() ? problem.toString() : message));
                    return CommandLine.ExitCode.SOFTWARE;
                });
    }

    /** picocli quotes a config without an equals sign, which can be a secret. */
    private static CommandLine.ParameterException withoutValue(CommandLine.ParameterException problem) {
        String message = String.valueOf(problem.getMessage());
        String shorter = message.replaceFirst("(?s)(?<= format) but was .*", "");
        return shorter.equals(message)
                ? problem
                : new CommandLine.ParameterException(problem.getCommandLine(), shorter);
    }

    /** The JVM decodes its arguments by the locale, so a password with an umlaut would silently become another password. */
    private static int execute(CommandLine.ParseResult parsed) {
        if (parsed.expandedArgs().stream().anyMatch(argument -> argument.indexOf(SavedText.UNREADABLE) >= 0)) {
            throw new CommandLine.ParameterException(
                    parsed.commandSpec().commandLine(),
                    "an argument has letters that this locale cannot decode (expected: a locale such as LC_ALL=C.UTF-8)");
        }
        Integer help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        // The systems after a command are its subcommands, but they only have options.
        CommandLine.ParseResult command = parsed.subcommand();
        if (command == null || !command.hasSubcommand()) {
            return new CommandLine.RunLast().execute(parsed);
        }
        try {
            return (Integer) ((Callable<?>) command.commandSpec().userObject()).call();
        } catch (CommandLine.ParameterException wrongArguments) {
            throw wrongArguments;
        } catch (Exception problem) {
            throw new CommandLine.ExecutionException(
                    command.commandSpec().commandLine(), String.valueOf(problem.getMessage()), problem);
        }
    }

    /**
     * Starts the systems in one world, and obeys the input until it ends. Then closes them.
     *
     * @return the exit status of the program
     * @throws IllegalArgumentException if the ready file cannot be written, or if two options contradict each other
     */
    public int run(List<LaunchedSystem> systems) throws IOException, InterruptedException {
        if (detachInput && failOnError) {
            throw new IllegalArgumentException(
                    "--fail-on-error with --detach-input (expected: one of them, because a detached program reads no commands)");
        }
        ClusterProgram program = new ClusterProgram(readyFile);
        try (LaunchedWorld world = LaunchedWorld.start(systems, ofWorld.seed, history)) {
            CommandLine commandLine = Objects.requireNonNull(command).commandLine();
            program.announce(world::close, world.open(ofWorld.links, ofWorld.databases), commandLine.getOut());
            int status = obey(world.commands(), commandLine);
            return world.reportUnfiredFaults() && failOnError ? CommandLine.ExitCode.SOFTWARE : status;
        }
    }

    private int obey(CommandTable commands, CommandLine commandLine) throws IOException, InterruptedException {
        if (detachInput) {
            new CountDownLatch(1).await(); // until SIGTERM ends the JVM
        }
        // System.in asks how many bytes are available, which fails for some pipes.
        Reader in = SavedText.reader(new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8);
        CommandLoop.End end = new CommandLoop(commands).run(in, commandLine.getOut(), failOnError);
        if (end == CommandLoop.End.NO_COMMAND) {
            commandLine.getErr().println(INPUT_ENDED);
        }
        return end == CommandLoop.End.FAILED ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.OK;
    }
}

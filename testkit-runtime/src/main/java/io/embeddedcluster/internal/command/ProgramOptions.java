package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.config.SavedText;
import io.embeddedcluster.internal.engine.ClusterHandle;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that the stand-alone program of each system has. */
public final class ProgramOptions {

    private static final String INPUT_ENDED =
            "the cluster is closed, because standard input ended without a command; a program that a script starts with & gets"
                    + " an empty input (expected: commands, or --detach-input to keep the cluster until SIGTERM)";

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            defaultValue = "0",
            description = "Seed of all random choices; 0 for a random seed.")
    private long seed;

    @Option(
            names = "--ready-file",
            paramLabel = "<file>",
            description = "File for the key=value lines. It exists only while the cluster is ready.")
    private @Nullable Path readyFile;

    @Option(names = "--detach-input", description = "Ignore standard input. Only SIGTERM closes the cluster.")
    private boolean detachInput;

    @Option(
            names = "--fail-on-error",
            description = "End with status 1 at the first command that is answered with \"error\". For scripts.")
    private boolean failOnError;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /**
     * Returns the command line of a program. If a command fails, the program prints the reason in one line that begins with {@code error}.
     *
     * @param main the program, with the annotation {@code Command}
     */
    public static CommandLine commandLine(Object main) {
        return new CommandLine(main)
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setOut(new Utf8Lines(System.out))
                .setErr(new Utf8Lines(System.err))
                .setExecutionStrategy(ProgramOptions::execute)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((problem, commandLine, parsed) -> {
                    String message = problem.getMessage();
                    commandLine.getErr().println("error " + (message == null || message.isBlank() ? problem : message));
                    return CommandLine.ExitCode.SOFTWARE;
                });
    }

    /** The JVM decodes its arguments by the locale, so a password with an umlaut would silently become another password. */
    private static int execute(CommandLine.ParseResult parsed) {
        if (parsed.expandedArgs().stream().anyMatch(argument -> argument.indexOf(SavedText.UNREADABLE) >= 0)) {
            throw new CommandLine.ParameterException(
                    parsed.commandSpec().commandLine(),
                    "an argument has letters that this locale cannot decode (expected: a locale such as LC_ALL=C.UTF-8)");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    /** {@return the seed of all random choices; 0 for a random seed} */
    public long seed() {
        return seed;
    }

    /**
     * Prepares the program. Must be called before the cluster starts.
     *
     * @throws IllegalArgumentException if the ready file cannot be written, or if two options contradict each other
     * @throws IOException if the ready file of an earlier run cannot be deleted
     */
    public ClusterProgram program() throws IOException {
        if (detachInput && failOnError) {
            throw new IllegalArgumentException(
                    "--fail-on-error with --detach-input (expected: one of them, because a detached program reads no commands)");
        }
        return new ClusterProgram(readyFile);
    }

    /**
     * Lets the program obey its input until the input ends. Then the caller closes the cluster.
     *
     * @param lines the addresses of the cluster, as {@code key=value}
     * @return the exit status of the program
     */
    public int obey(ClusterProgram program, ClusterHandle cluster, List<String> lines, CommandTable commands)
            throws IOException, InterruptedException {
        CommandLine commandLine = Objects.requireNonNull(command).commandLine();
        program.announce(cluster, lines, commandLine.getOut());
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

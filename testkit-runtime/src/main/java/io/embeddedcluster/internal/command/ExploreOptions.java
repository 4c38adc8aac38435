package io.embeddedcluster.internal.command;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.bridge.Explorer;
import io.embeddedcluster.internal.bridge.ProgramExplorer;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.text.Shown;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The options and the work of the command {@code explore}, which the stand-alone program of each system has. */
final class ExploreOptions {

    /** Explains the command to the user. */
    static final String DESCRIPTION =
            "Runs a test in any language again and again, each time with new clusters and another fault. The command of the test follows"
                    + " after --, and gets the addresses in its environment, as in BOOTSTRAP_SERVERS and REDIS_URL. Exits with 1 if the test shows a bug.";

    private static final int MOST_PARALLEL = 64;

    @Mixin
    private CommandOptions test = new CommandOptions();

    @Option(
            names = "--seconds",
            paramLabel = "<n>",
            scope = ScopeType.INHERIT,
            description = "After this time, no further case begins; 60 by default.")
    private @Nullable String seconds;

    @Option(
            names = "--shard",
            paramLabel = "<n/count>",
            scope = ScopeType.INHERIT,
            description = "Run only one part of the cases, as in 2/8.")
    private @Nullable String shard;

    @Option(
            names = "--except",
            paramLabel = "<name>",
            scope = ScopeType.INHERIT,
            description = "A part of the name of faults or moments to leave out; repeatable.")
    private List<String> except = new ArrayList<>();

    @Option(
            names = "--also",
            paramLabel = "<fault>",
            scope = ScopeType.INHERIT,
            description = "A fault that only some deployments have, such as read-only; repeatable.")
    private List<String> also = new ArrayList<>();

    // Reference programs#explorations: you want your test command to succeed after every fault | Pass `--fail unknown`.
    // The program then exits with 1 for a bug, and also for a run that [neither proves nor excludes a
    // bug](../explore-results.md#not-judged)
    @Option(
            names = "--fail",
            paramLabel = "<results>",
            scope = ScopeType.INHERIT,
            description =
                    "What gives the status 1: some of violation, deadline, note, unknown and unexplored, or none; violation,deadline by default.")
    private @Nullable String fail;

    // Reference programs#explorations: [servers that do not belong to the test](exploration.md#your-own-stores) | Your
    // command may use such a server only if you allow it with `--outside`, or put a proxy in front of it with `--link`
    // or `--sql`
    @Option(
            names = "--outside",
            paramLabel = "<host:port,...>",
            scope = ScopeType.INHERIT,
            description = "The servers outside the test that each run may reach.")
    private @Nullable String outside;

    @Option(
            names = "--accepted",
            paramLabel = "<file>",
            scope = ScopeType.INHERIT,
            description = "File with accepted bugs; " + Explorer.ACCEPTED_FINDS + " by default, if it exists.")
    private @Nullable Path accepted;

    // Reference programs#explorations: `--parallel` | It makes several runs at once, unless you pass a database with
    // `--sql`. The run from which the testkit writes a bug report always takes place alone
    @Option(
            names = "--parallel",
            paramLabel = "<n>",
            scope = ScopeType.INHERIT,
            description =
                    "How many runs can work at the same time. 1 by default. Runs that share a database or a file of yours must not overlap.")
    private @Nullable Integer parallelism;

    @Option(
            names = "--results",
            paramLabel = "<folder>",
            scope = ScopeType.INHERIT,
            description = "Folder for the page and the file for tools; exploration by default.")
    private Path results = Path.of("exploration");

    @Option(
            names = "--fault",
            paramLabel = "<text>",
            scope = ScopeType.INHERIT,
            description = "Run the test only once, with this fault, as a bug report prints it; repeatable.")
    private List<String> faults = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** {@return the exit status of the program, after it has explored the test} */
    int run(List<LaunchedSystem> systems) throws IOException, InterruptedException {
        CommandLine program = Objects.requireNonNull(spec).commandLine();
        ProgramExplorer.Prepared explorer;
        List<ArmedFault.Aim> aims;
        try {
            explorer = explorer();
            aims = faults.stream().map(ArmedFault.Aim::parse).toList();
        } catch (IllegalArgumentException misuse) {
            throw new CommandLine.ParameterException(program, misuse.getMessage());
        }
        return aims.isEmpty() ? explore(systems, explorer, program) : repeat(systems, aims);
    }

    private ProgramExplorer.Prepared explorer() throws IOException {
        test.check("explore");
        if (parallelism != null && (parallelism < 1 || parallelism > MOST_PARALLEL)) {
            throw new IllegalArgumentException(
                    "--parallel: " + parallelism + " (expected: 1 to " + MOST_PARALLEL + ")");
        }
        return ProgramExplorer.get()
                .prepare(new ProgramExplorer.Options(
                        Shown.value(String.join(" ", test.command)),
                        test.ofWorld.seed,
                        seconds,
                        shard,
                        fail,
                        outside,
                        except,
                        also,
                        Objects.requireNonNullElse(parallelism, 1),
                        accepted));
    }

    private int explore(List<LaunchedSystem> systems, ProgramExplorer.Prepared explorer, CommandLine program) {
        if (Files.exists(results) && !Files.isDirectory(results)) {
            throw new IllegalArgumentException("--results: " + results + " (expected: a folder, not a file)");
        }
        return explorer.explore(
                        seed -> CommandTrial.start(systems, test, seed), results, program.getOut(), program.getErr())
                ? CommandLine.ExitCode.OK
                : CommandLine.ExitCode.SOFTWARE;
    }

    private int repeat(List<LaunchedSystem> systems, List<ArmedFault.Aim> aims)
            throws IOException, InterruptedException {
        try (LaunchedWorld launched = LaunchedWorld.start(systems, test.ofWorld.seed, false)) {
            CommandTrial trial = new CommandTrial(launched, test);
            World world = trial.world();
            world.history().start();
            List<Fault> injected = aims.stream()
                    .map(aim ->
                            world.faults().at(aim.moment()).onCall(aim.call()).inject(aim.fault()))
                    .toList();
            int status = trial.runVisibly();
            injected.forEach(Fault::close);
            if (injected.stream().anyMatch(fault -> fault.timesFired() == 0)) {
                throw new IllegalStateException("the test has not reached the moment of each fault in " + aims
                        + " (expected: a text that a bug report has printed)");
            }
            world.await().isRecovered();
            world.check();
            return status == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        } catch (CheckFailedError failure) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
    }
}

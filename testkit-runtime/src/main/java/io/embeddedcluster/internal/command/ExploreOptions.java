package io.embeddedcluster.internal.command;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.AcceptedFinds;
import io.embeddedcluster.internal.explore.EarlierResults;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.ExplorationSpec;
import io.embeddedcluster.internal.explore.Explored;
import io.embeddedcluster.internal.explore.ResultFiles;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.suite.Suite;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.overview.Overview;
import io.embeddedcluster.internal.report.FileName;
import io.embeddedcluster.internal.store.StoreWatch;
import io.embeddedcluster.world.World;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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

    @Option(
            names = "--fail",
            paramLabel = "<results>",
            scope = ScopeType.INHERIT,
            description =
                    "What gives the status 1: some of violation, deadline, note, unknown and unexplored, or none; violation,deadline by default.")
    private @Nullable String fail;

    @Option(
            names = "--accepted",
            paramLabel = "<file>",
            scope = ScopeType.INHERIT,
            description = "File with accepted finds; " + AcceptedFinds.NAME + " by default, if it exists.")
    private @Nullable Path accepted;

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
            description = "Run the test only once, with this fault, as a find prints it; repeatable.")
    private List<String> faults = new ArrayList<>();

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec spec;

    /** {@return the exit status of the program, after it has explored the test} */
    int run(List<LaunchedSystem> systems) throws IOException, InterruptedException {
        CommandLine program = Objects.requireNonNull(spec).commandLine();
        ExplorationSpec exploration;
        List<ArmedFault.Aim> aims;
        try {
            exploration = exploration();
            aims = faults.stream().map(ArmedFault.Aim::parse).toList();
        } catch (IllegalArgumentException misuse) {
            throw new CommandLine.ParameterException(program, misuse.getMessage());
        }
        return aims.isEmpty()
                ? explore(systems, exploration, program.getOut(), program.getErr())
                : repeat(systems, aims);
    }

    private ExplorationSpec exploration() throws IOException {
        test.check("explore");
        if (parallelism != null && (parallelism < 1 || parallelism > MOST_PARALLEL)) {
            throw new IllegalArgumentException(
                    "--parallel: " + parallelism + " (expected: 1 to " + MOST_PARALLEL + ")");
        }
        return ExplorationSpec.of(
                String.join(" ", test.command),
                key -> Optional.ofNullable(
                                switch (key) {
                                    case ExplorationSpec.SECONDS -> seconds;
                                    case ExplorationSpec.SHARD -> shard;
                                    case ExplorationSpec.FAIL -> fail;
                                    default -> null;
                                })
                        .or(() -> JvmSettings.value(key)),
                test.ofWorld.seed,
                except,
                also,
                Objects.requireNonNullElse(parallelism, 1),
                acceptedFinds());
    }

    private AcceptedFinds acceptedFinds() throws IOException {
        Path file = Objects.requireNonNullElse(accepted, Path.of(AcceptedFinds.NAME));
        if (Files.isRegularFile(file)) {
            return AcceptedFinds.read(file.toString(), Files.newInputStream(file));
        }
        if (accepted != null) {
            throw new IllegalArgumentException("--accepted: " + file + " (expected: a file)");
        }
        return new AcceptedFinds(file.toString(), List.of());
    }

    /** Scripts take the path of the file from the last line of the standard output, so the verdict goes to the other stream. */
    private int explore(List<LaunchedSystem> systems, ExplorationSpec exploration, PrintWriter out, PrintWriter err) {
        if (Files.exists(results) && !Files.isDirectory(results)) {
            throw new IllegalArgumentException("--results: " + results + " (expected: a folder, not a file)");
        }
        ProgramRuns runs =
                new ProgramRuns(systems, world -> new CommandTrial(world, test), StoreWatch.ofChildProcesses(), out);
        ResultFiles files = ending -> Files.createDirectories(results)
                .resolve(FileName.ofWords(exploration.test()) + ending)
                .toAbsolutePath();
        try (runs) {
            Explored explored = explore(exploration, runs, files, out);
            new Overview(List.of(explored.summary()), Map.of(), List.of())
                    .showInJob()
                    .ifPresent(out::println);
            explored.write(files, file -> {}).lines().forEach(out::println);
            out.flush();
            Optional<String> complaint = explored.summary().complaint(exploration.failures());
            complaint.ifPresent(text -> text.lines().forEach(err::println));
            err.println(
                    explored.summary().lastLine() + (runs.isInterrupted() ? " The exploration was interrupted." : ""));
            err.flush();
            return runs.hasFailed()
                            || complaint.isPresent()
                            || !explored.summary().obstacle().isEmpty()
                    ? CommandLine.ExitCode.SOFTWARE
                    : CommandLine.ExitCode.OK;
        }
    }

    private static Explored explore(ExplorationSpec spec, ProgramRuns runs, ResultFiles files, PrintWriter out) {
        try {
            return new Exploration(
                            spec,
                            runs,
                            Optional.empty(),
                            EarlierResults.read(files, spec.shard()),
                            Suite.of(Optional.empty()),
                            out::println)
                    .run()
                    .orElseGet(() -> Explored.notAtAll(
                            spec,
                            runs.isInterrupted()
                                    ? "the runs without faults have not ended"
                                    : "the test fails without any fault"));
        } catch (PlanException refusal) {
            return Explored.notAtAll(spec, String.valueOf(refusal.getMessage()));
        }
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
                        + " (expected: a text that a find has printed)");
            }
            world.await().isRecovered();
            world.check();
            return status == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        } catch (CheckFailedError failure) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
    }
}

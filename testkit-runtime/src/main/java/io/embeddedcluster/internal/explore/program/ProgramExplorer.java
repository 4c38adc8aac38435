package io.embeddedcluster.internal.explore.program;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.plan.agenda.EarlierResults;
import io.embeddedcluster.internal.explore.plan.agenda.Suite;
import io.embeddedcluster.internal.explore.run.Trial;
import io.embeddedcluster.internal.explore.run.store.NamedServers;
import io.embeddedcluster.internal.explore.run.store.StoreWatch;
import io.embeddedcluster.internal.explore.setting.AcceptedFinds;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.setting.Failures;
import io.embeddedcluster.internal.explore.summary.Explored;
import io.embeddedcluster.internal.explore.summary.Merger;
import io.embeddedcluster.internal.explore.summary.ResultFiles;
import io.embeddedcluster.internal.explore.summary.Summary;
import io.embeddedcluster.internal.explore.summary.SummaryFile;
import io.embeddedcluster.internal.explore.summary.overview.Overview;
import io.embeddedcluster.internal.report.FileName;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The only class through which a stand-alone program enters the exploration. Threading: the main thread. */
public final class ProgramExplorer {
    /** The name of the file with the accepted finds. */
    public static final String ACCEPTED_FINDS = AcceptedFinds.NAME;

    /** The end of the name of each file for tools. */
    public static final String SUMMARY_ENDING = SummaryFile.ENDING;

    private final ExplorationSpec spec;

    /** One execution of the program's test, with clusters of its own. */
    public interface Execution extends Trial, AutoCloseable {
        /** Closes the clusters. Threading: any thread. */
        @Override
        void close();
    }

    /**
     * The options of the command {@code explore}, which explains them. An option that the user has not given is null.
     *
     * @param test the command of the test
     */
    public record Options(
            String test,
            long seed,
            @Nullable String seconds,
            @Nullable String shard,
            @Nullable String fail,
            @Nullable String outside,
            List<String> except,
            List<String> also,
            int parallelism,
            @Nullable Path accepted) {}

    /**
     * Reads the options, and the accepted finds.
     *
     * @throws IllegalArgumentException if an option is wrong
     */
    public ProgramExplorer(Options options) throws IOException {
        spec = ExplorationSpec.of(
                options.test(),
                key -> Optional.ofNullable(
                                switch (key) {
                                    case ExplorationSpec.SECONDS -> options.seconds();
                                    case ExplorationSpec.SHARD -> options.shard();
                                    case ExplorationSpec.FAIL -> options.fail();
                                    case NamedServers.SETTING -> options.outside();
                                    default -> null;
                                })
                        .or(() -> JvmSettings.value(key)),
                options.seed(),
                options.except(),
                options.also(),
                options.parallelism(),
                acceptedFinds(options.accepted()));
    }

    private static AcceptedFinds acceptedFinds(@Nullable Path given) throws IOException {
        Path file = Objects.requireNonNullElse(given, Path.of(AcceptedFinds.NAME));
        if (Files.isRegularFile(file)) {
            return AcceptedFinds.read(file.toString(), Files.newInputStream(file));
        }
        if (given != null) {
            throw new IllegalArgumentException("--accepted: " + file + " (expected: a file)");
        }
        return new AcceptedFinds(file.toString(), List.of());
    }

    /**
     * Explores the test. Scripts take the path of the file from the last line of the standard output, so the verdict goes to the other stream.
     *
     * @param test gets the seed of the clusters
     * @param results the folder for the page and the file for tools
     * @return whether the test has passed
     */
    public boolean explore(LongFunction<Execution> test, Path results, PrintWriter out, PrintWriter err) {
        ResultFiles files = ending -> Files.createDirectories(results)
                .resolve(FileName.ofWords(spec.test()) + ending)
                .toAbsolutePath();
        try (ProgramRuns runs = new ProgramRuns(test, StoreWatch.ofChildProcesses(spec.outside()), out)) {
            Explored explored = explore(runs, files, out);
            Summary summary = explored.summary();
            new Overview(List.of(summary), Map.of(), List.of()).showInJob().ifPresent(out::println);
            explored.write(files, file -> {}).lines().forEach(out::println);
            out.flush();
            Optional<String> complaint = explored.complaint(spec.failures());
            complaint.ifPresent(text -> text.lines().forEach(err::println));
            err.println(summary.lastLine() + (runs.isInterrupted() ? " The exploration was interrupted." : ""));
            err.flush();
            return !runs.hasFailed()
                    && complaint.isEmpty()
                    && summary.obstacle().isEmpty();
        }
    }

    private Explored explore(ProgramRuns runs, ResultFiles files, PrintWriter out) {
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
            return Explored.refused(spec, refusal);
        }
    }

    /**
     * Explores a test of the program itself until its first failure, and prints each run. Prints the summary if no run has failed.
     *
     * @param seed 0 for a random seed
     * @return whether a run with faults has failed; empty if the test fails without faults
     */
    public static Optional<Boolean> exploreOwnTest(
            String name, LongFunction<Execution> test, Duration limit, long seed, PrintWriter out) {
        try (ProgramRuns runs = new ProgramRuns(test, StoreWatch.NONE, out)) {
            Optional<Summary> explored =
                    Exploration.summarize(ExplorationSpec.ofOwnTest(name, limit, seed, List.of(), true), runs);
            explored.filter(summary -> !runs.hasFailed())
                    .ifPresent(summary -> summary.text().lines().forEach(out::println));
            out.flush();
            return explored.map(any -> runs.hasFailed());
        }
    }

    /**
     * Joins files for tools, prints one summary for each test, and writes the page of all explorations into a folder.
     *
     * @param fail as in {@link Options}
     * @return whether all tests have passed
     */
    public static boolean merge(Set<Path> files, @Nullable String fail, Path folder, PrintWriter out)
            throws IOException {
        Failures failures = fail == null ? Failures.DEFAULT : Failures.parse(fail);
        Map<Path, Summary> parts = new TreeMap<>();
        for (Path file : files) {
            parts.put(file, SummaryFile.read(file));
        }
        List<Summary> merged = Merger.merge(List.copyOf(parts.values()));
        merged.forEach(summary -> summary.text().lines().forEach(out::println));
        new Overview(merged, parts, List.of()).publish(folder).forEach(out::println);
        List<String> complaints = new ArrayList<>();
        merged.forEach(summary -> summary.complaint(failures).ifPresent(complaints::add));
        if (complaints.isEmpty() && failures.hasAny() && merged.stream().allMatch(Summary::isWithoutResult)) {
            complaints.add("No job has judged a case.");
        }
        complaints.stream().flatMap(String::lines).forEach(out::println);
        out.flush();
        return complaints.isEmpty() && merged.stream().noneMatch(summary -> summary.hasFinds(failures));
    }
}

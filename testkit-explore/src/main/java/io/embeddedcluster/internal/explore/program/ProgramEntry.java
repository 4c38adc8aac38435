package io.embeddedcluster.internal.explore.program;

import io.embeddedcluster.internal.bridge.ProgramExplorer;
import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.explore.Exploration;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.plan.agenda.EarlierResults;
import io.embeddedcluster.internal.explore.plan.agenda.Suite;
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

/** Explores and merges for a stand-alone program. Threading: the main thread. */
public final class ProgramEntry implements ProgramExplorer {
    @Override
    public Prepared prepare(Options options) throws IOException {
        ExplorationSpec spec = ExplorationSpec.of(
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
        return (test, results, out, err) -> explore(spec, test, results, out, err);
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

    private static boolean explore(
            ExplorationSpec spec, LongFunction<Execution> test, Path results, PrintWriter out, PrintWriter err) {
        ResultFiles files = ending -> Files.createDirectories(results)
                .resolve(FileName.ofWords(spec.test()) + ending)
                .toAbsolutePath();
        try (ProgramRunner runs = new ProgramRunner(test, StoreWatch.ofChildProcesses(spec.outside()), out)) {
            Explored explored = explore(spec, runs, files, out);
            Summary summary = explored.summary();
            new Overview(List.of(summary), Map.of(), List.of()).showInJob().ifPresent(out::println);
            (explored.summary().text() + explored.write(files, file -> {}))
                    .lines()
                    .forEach(out::println);
            out.flush();
            Optional<String> complaint = explored.complaint(spec.failures());
            complaint.ifPresent(text -> text.lines().forEach(err::println));
            // Reference programs#explorations: the last line that the program prints | It begins with `Result:`, and
            // goes to the standard error stream
            err.println(summary.lastLine() + (runs.isInterrupted() ? " The exploration was interrupted." : ""));
            err.flush();
            return !runs.hasFailed()
                    && complaint.isEmpty()
                    && summary.obstacle().isEmpty();
        }
    }

    private static Explored explore(ExplorationSpec spec, ProgramRunner runs, ResultFiles files, PrintWriter out) {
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

    @Override
    public Optional<Boolean> exploreOwnTest(
            String name, LongFunction<Execution> test, Duration limit, long seed, PrintWriter out) {
        try (ProgramRunner runs = new ProgramRunner(test, StoreWatch.NONE, out)) {
            Optional<Summary> explored =
                    Exploration.summarize(ExplorationSpec.ofOwnTest(name, limit, seed, List.of(), true), runs);
            explored.filter(summary -> !runs.hasFailed())
                    .ifPresent(summary -> summary.text().lines().forEach(out::println));
            out.flush();
            return explored.map(any -> runs.hasFailed());
        }
    }

    @Override
    public boolean merge(Set<Path> files, @Nullable String fail, Path folder, PrintWriter out) throws IOException {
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

package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.moment.Census;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Decides which run of one test comes next. Threading: one thread; the runs can have other threads. */
public final class Exploration {

    private static final String FAILING =
            "The test fails without any fault (expected: a test that passes without an exploration).";

    static final String FLAKY =
            "The test fails now and then without any fault (expected: a test that always passes without an exploration; wait for conditions, not for times).";

    /** A failure counts if it comes again in this number of further runs. */
    private static final int REPETITIONS = 3;

    /** A run ends by its own deadlines long before this time. */
    private static final Duration RUN_LIMIT = Duration.ofHours(1);

    private final ExplorationSpec spec;
    private final Runner runner;
    private final boolean needsPage;
    private final List<QuietRun.Lesson> lessons = new CopyOnWriteArrayList<>();
    private final Map<Case, FaultRun.End> ends = new LinkedHashMap<>();
    private final Set<String> symptoms = new HashSet<>();
    private final List<OpenRun> open = new ArrayList<>();
    private final long beginNanos = System.nanoTime();
    private byte[] page = {};
    private int runCount;
    private boolean isStopped;

    private record OpenRun(FaultRun run, int number, CompletableFuture<?> end) {}

    private Exploration(ExplorationSpec spec, Runner runner, boolean needsPage) {
        this.needsPage = needsPage;
        this.spec = spec;
        this.runner = runner;
    }

    /** {@return what the runs have tried; empty if a run without faults has not passed} */
    public static Optional<Explored> run(ExplorationSpec spec, Runner runner) {
        return new Exploration(spec, runner, true).explore();
    }

    /** As {@link #run}, for a caller that writes no page. */
    public static Optional<Summary> summarize(ExplorationSpec spec, Runner runner) {
        return new Exploration(spec, runner, false).explore().map(Explored::summary);
    }

    private Optional<Explored> explore() {
        await(begin(new QuietRun("without faults", FAILING, (lesson, world) -> lessons.add(lesson))));
        if (lessons.isEmpty()) {
            return Optional.empty();
        }
        await(begin(new QuietRun("without faults, again", FLAKY, this::plan)));
        if (lessons.size() < 2) {
            return Optional.empty();
        }
        boolean hasCaseBegun = false;
        for (Case planned : List.copyOf(ends.keySet())) {
            judgeUntil(spec.parallelism() - 1);
            // Even a test that is slower than the limit meets one fault.
            if (isStopped || (isTimeOver() && hasCaseBegun)) {
                break;
            }
            if (Objects.requireNonNull(ends.get(planned)).result() == Result.NOT_TRIED && isNews(planned)) {
                FaultRun run = new FaultRun(planned.name(), planned, Patience.ofFirstTry(lessons), Optional.empty());
                open.add(new OpenRun(run, runCount + 1, begin(run)));
                hasCaseBegun = true;
            }
        }
        judgeUntil(0);
        List<Summary.Row> rows = ends.entrySet().stream()
                .map(end -> new Summary.Row(
                        end.getKey().name(),
                        end.getKey().aims(),
                        end.getValue().result(),
                        end.getValue().text()))
                .toList();
        return Optional.of(new Explored(new Summary(spec.test(), spec.shard(), runCount, elapsed(), rows, ""), page));
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    private boolean isTimeOver() {
        return elapsed().compareTo(spec.limit()) >= 0;
    }

    private void plan(QuietRun.Lesson second, JoinedWorld world) {
        List<Census.Moment> moments = lessons.get(0).census().sharedWith(second.census());
        Plan.of(moments, spec.except()).stream()
                .filter(spec.shard()::has)
                .forEach(planned -> ends.put(planned, new FaultRun.End(Result.NOT_TRIED)));
        Plan.spared(moments).stream()
                .filter(spec.shard()::has)
                .forEach(planned -> ends.put(planned, new FaultRun.End(Result.SPARED)));
        if (needsPage) {
            page = Explored.pageOf(spec.test(), world);
        }
        lessons.add(second);
    }

    /** A fault that has shown a bug at a moment would show it again at other occurrences, and in each pair. */
    private boolean isNews(Case planned) {
        return ends.entrySet().stream()
                .filter(end -> end.getValue().result() == Result.FOUND
                        || end.getValue().result() == Result.SAME_FAILURE)
                .map(Map.Entry::getKey)
                .filter(failed -> failed.aims().size() == 1 && failed.moment().equals(planned.moment()))
                .noneMatch(failed ->
                        planned.aims().stream().anyMatch(aim -> aim.hazard().equals(failed.faults())));
    }

    /** Waits for the ends of runs, until only this number of runs is open. */
    private void judgeUntil(int openCount) {
        while (open.size() > openCount) {
            await(CompletableFuture.anyOf(open.stream().map(OpenRun::end).toArray(CompletableFuture<?>[]::new)));
            OpenRun ended = open.stream()
                    .filter(each -> each.end().isDone())
                    .findFirst()
                    .orElseThrow();
            open.remove(ended);
            if (ended.run().hasStarted()) {
                ends.put(ended.run().planned(), judge(ended.run(), ended.number()));
            } else {
                isStopped = true;
            }
        }
    }

    private FaultRun.End judge(FaultRun first, int number) {
        FaultRun.End suspicion = first.end();
        if (suspicion.result() != Result.FOUND) {
            return suspicion;
        }
        if (symptoms.contains(suspicion.symptom())) {
            return new FaultRun.End(Result.SAME_FAILURE);
        }
        Patience patience = Patience.ofConfirmation(lessons);
        Function<Find, Throwable> report = find -> find.report(
                "run " + number + ", and confirmed after " + elapsed().toSeconds() + " s", lessons);
        for (int count = 0; count < REPETITIONS && (count == 0 || !isTimeOver()); count++) {
            FaultRun again = new FaultRun(first.name() + ", again", first.planned(), patience, Optional.of(report));
            await(begin(again));
            if (again.end().result() == Result.FOUND) {
                symptoms.addAll(List.of(suspicion.symptom(), again.end().symptom()));
                return again.end();
            }
            if (again.end().result() == Result.JUDGED_EARLY) {
                return again.end();
            }
        }
        return new FaultRun.End(Result.NOT_REPEATED, suspicion.text(), "");
    }

    private CompletableFuture<?> begin(Run run) {
        runCount++;
        return runner.begin(
                run, lessons.isEmpty() ? spec.seed() : lessons.get(0).seed());
    }

    private static void await(CompletableFuture<?> end) {
        try {
            end.get(RUN_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a run of the exploration", e);
        } catch (TimeoutException e) {
            throw new IllegalStateException("a run of the exploration has not ended within " + RUN_LIMIT, e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    Objects.requireNonNullElse(e.getCause(), e).getMessage(), e.getCause());
        }
    }
}

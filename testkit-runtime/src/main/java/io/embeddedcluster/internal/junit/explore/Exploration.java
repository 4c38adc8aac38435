package io.embeddedcluster.internal.junit.explore;

import io.embeddedcluster.internal.junit.FreshRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Decides which run of one test comes next. Threading: the thread of the test template. */
final class Exploration {

    static final String FLAKY =
            "The test fails now and then without any fault (expected: a test that always passes as a plain @Test; wait for conditions, not for times).";

    /** An application that is silent for this time, and for twice its longest silence without faults, is suspected of having stopped. */
    private static final Duration SUSPICIOUS_SILENCE = Duration.ofSeconds(3);

    /** The run that confirms a suspicion leaves the judgement to the test's own wait, unless the wait is longer than this. */
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(50);

    /** A failure counts if it comes again in this number of further runs. */
    private static final int REPETITIONS = 3;

    private final FreshRuns runs;
    private final ExploreTemplate.Attributes attributes;
    private final Duration limit;
    private final Shard shard;
    private final List<QuietRun.Lesson> lessons = new ArrayList<>();
    private final Map<Case, FaultRun.End> ends = new LinkedHashMap<>();
    private final Set<String> reported = new HashSet<>();
    private Consumer<TestTemplateInvocationContext> junit = run -> {};
    private long beginNanos;
    private int runCount;

    Exploration(FreshRuns runs, ExploreTemplate.Attributes attributes, Duration limit, Shard shard) {
        this.runs = runs;
        this.attributes = attributes;
        this.limit = limit;
        this.shard = shard;
    }

    /** @param executor runs the test, and returns when the run has ended */
    void explore(Consumer<TestTemplateInvocationContext> executor) {
        junit = executor;
        beginNanos = System.nanoTime();
        execute(new QuietRun(
                "without faults",
                "The test fails without any fault (expected: a test that passes as a plain @Test).",
                lessons::add));
        if (lessons.isEmpty()) {
            return;
        }
        execute(new QuietRun("without faults, again", FLAKY, this::plan));
        if (lessons.size() < 2) {
            return;
        }
        for (Case planned : List.copyOf(ends.keySet())) {
            if (elapsed().compareTo(limit) >= 0) {
                break;
            }
            if (isNews(planned) && !tryCase(planned)) {
                break;
            }
        }
        new Summary(runs.template(), shard, runCount, elapsed(), ends).publish();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    private void plan(QuietRun.Lesson second) {
        try {
            Plan.of(lessons.get(0).census().sharedWith(second.census()), attributes.except()).stream()
                    .filter(shard::has)
                    .forEach(planned -> ends.put(planned, new FaultRun.End(Result.NOT_TRIED, "")));
        } catch (IllegalArgumentException misuse) {
            throw new ExtensionConfigurationException("@ExploreTest: " + misuse.getMessage(), misuse);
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

    /** {@return false if JUnit has not started the run, because of a filter, a condition or the setup} */
    private boolean tryCase(Case planned) {
        Duration suspicious = SUSPICIOUS_SILENCE.plus(Collections.max(
                        lessons.stream().map(QuietRun.Lesson::longestGap).toList())
                .multipliedBy(2));
        FaultRun first =
                new FaultRun(planned.name(), planned, new FaultRun.Patience(suspicious, suspicious), Optional.empty());
        if (!execute(first)) {
            return false;
        }
        FaultRun.End end = first.end();
        if (end.result() == Result.FOUND) {
            end = reported.contains(end.failure())
                    ? new FaultRun.End(Result.SAME_FAILURE, "")
                    : confirm(planned, end, new FaultRun.Patience(LONGEST_SILENCE.plus(suspicious), suspicious));
        }
        ends.put(planned, end);
        return true;
    }

    private FaultRun.End confirm(Case planned, FaultRun.End suspicion, FaultRun.Patience patience) {
        int number = runCount;
        String[] firstLine = {""};
        Function<Find, Throwable> report = find -> {
            Throwable failure = find.report(
                    "run " + number + ", and confirmed after " + elapsed().toSeconds() + " s",
                    lessons.get(0).sources());
            firstLine[0] =
                    String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
            return failure;
        };
        for (int count = 0; count < REPETITIONS && (count == 0 || elapsed().compareTo(limit) < 0); count++) {
            FaultRun again = new FaultRun(planned.name() + ", again", planned, patience, Optional.of(report));
            if (execute(again) && again.end().result() == Result.FOUND) {
                reported.addAll(List.of(suspicion.failure(), again.end().failure()));
                return new FaultRun.End(Result.FOUND, firstLine[0]);
            }
        }
        return new FaultRun.End(Result.NOT_REPEATED, "");
    }

    private boolean execute(Run run) {
        long seed = lessons.isEmpty() ? attributes.seed() : lessons.get(0).seed();
        runs.declarations().forEach(declaration -> declaration.giveEachRunANewCluster(seed));
        if (runCount++ > 0 || seed != 0) {
            runs.replaceClustersOfOwner(seed);
        }
        junit.accept(run);
        return run.hasStarted();
    }
}

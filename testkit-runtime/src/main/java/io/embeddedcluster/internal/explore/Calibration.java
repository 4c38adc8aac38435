package io.embeddedcluster.internal.explore;

import java.util.List;
import java.util.Optional;

/**
 * Finds the fastest way in which a test passes without faults: side by side with skipped time, alone, in real time, or in its own JVM. A way counts
 * only if the test passes twice in one JVM, because the next case meets what a run has left behind.
 *
 * <p>Threading: the thread of the exploration.
 */
final class Calibration {

    private static final int MOST_OVERLAPPING = 16;
    private static final int MOST_REASON_CHARS = 200;

    private final ExplorationSpec spec;
    private final Runs runs;
    private final Runner own;
    private final String title;

    /** Why the way is not the fastest way; empty if it is. */
    private String reason = "";

    private boolean hasRunInOwnJvm;

    /**
     * The result.
     *
     * @param second the outcome of the second run without faults, with its page
     * @param hasRunInOwnJvm whether the test has run without faults outside of the workers
     */
    record Calibrated(Way way, Outcome first, Outcome second, Optional<String> remark, boolean hasRunInOwnJvm) {

        Baselines baselines() {
            return new Baselines(
                    first.baseline().orElseThrow(), second.baseline().orElseThrow());
        }
    }

    /** @param title of the page; empty for no page */
    Calibration(ExplorationSpec spec, Runs runs, Runner own, String title) {
        this.spec = spec;
        this.runs = runs;
        this.own = own;
        this.title = title;
    }

    /** {@return the way; empty if the test does not pass twice in its own JVM either, which has then reported the failure} */
    Optional<Calibrated> run(Optional<Workers> offered) {
        reason = offered.flatMap(Workers::obstacle).orElse("");
        Optional<Workers> workers = offered.filter(any -> reason.isEmpty());
        Optional<Calibrated> fastest = workers.flatMap(
                given -> inWorkers(given, given.maySkipTime()).flatMap(found -> unlessClocksDiffer(given, found)));
        if (fastest.isPresent()) {
            return fastest;
        }
        Outcome first = runs.execute(own, QuietRun.first());
        hasRunInOwnJvm = true;
        if (!first.hasPassed()) {
            return Optional.empty();
        }
        return workers.filter(Workers::maySkipTime)
                .flatMap(given -> inWorkers(given, false))
                .or(() -> withoutWorkers(first));
    }

    /** The clock of a server in another process does not jump. */
    private Optional<Calibrated> unlessClocksDiffer(Workers workers, Calibrated found) {
        String against = found.baselines().second().againstSkippedTime();
        if (against.isEmpty() || !workers.maySkipTime()) {
            return Optional.of(found);
        }
        workers.discard();
        reason = against;
        return Optional.empty();
    }

    private Optional<Calibrated> inWorkers(Workers workers, boolean skipsTime) {
        Runner runner = workers.runner(skipsTime);
        Way alone = new Way(skipsTime ? Way.Place.WORKERS_THAT_SKIP_TIME : Way.Place.WORKERS, runner, 1);
        Optional<String> againstOverlap = Optional.empty();
        if (workers.count() > 1) {
            List<Outcome> pair = runs.executeTogether(runner, List.of(QuietRun.probe(""), QuietRun.probe("")));
            Optional<Outcome> first = pair.stream().filter(Outcome::hasPassed).findFirst();
            againstOverlap = failureOf(pair).or(() -> sharedServer(workers));
            if (againstOverlap.isPresent()) {
                // The other run may have done a part of the work, whose moments the plan would then lack.
                first = first.map(disturbed -> runs.execute(runner, QuietRun.probe("")))
                        .filter(Outcome::hasPassed);
            }
            Optional<Outcome> second = first.map(passed -> runs.execute(runner, QuietRun.probe(title)))
                    .filter(Outcome::hasPassed);
            if (second.isPresent()) {
                Way way = againstOverlap.isPresent() ? alone : new Way(alone.place(), runner, workers.count());
                return Optional.of(calibrated(way, first.orElseThrow(), second.get(), againstOverlap));
            }
            workers.discard();
        }
        Outcome first = runs.execute(runner, QuietRun.probe(""));
        Outcome second = first.hasPassed() ? runs.execute(runner, QuietRun.probe(title)) : first;
        if (second.hasPassed()) {
            Optional<String> against = againstOverlap.or(() ->
                    Optional.of("the test fails after it has run side by side").filter(any -> workers.count() > 1));
            return Optional.of(calibrated(alone, first, second, against));
        }
        workers.discard();
        reason = "the test fails " + (skipsTime ? "with skipped time" : "in a worker") + inBrackets(second);
        return Optional.empty();
    }

    private static Optional<String> failureOf(List<Outcome> pair) {
        return pair.stream()
                .filter(outcome -> !outcome.hasPassed())
                .findFirst()
                .map(failed -> "two runs fail side by side" + inBrackets(failed));
    }

    /** Two runs can pass by luck although they share a database. One run could then hide the bug of another run. */
    private static Optional<String> sharedServer(Workers workers) {
        return Optional.of("the test uses a server in another process, which the runs may share")
                .filter(any -> workers.haveUsedOtherProcess() && !workers.isCountGiven());
    }

    private Optional<Calibrated> withoutWorkers(Outcome first) {
        Optional<String> againstOverlap = Optional.empty();
        if (spec.parallelism() == ExplorationSpec.CALIBRATED) {
            List<Outcome> pair = runs.executeTogether(own, List.of(QuietRun.probe(title), QuietRun.probe("")));
            againstOverlap = failureOf(pair);
            if (againstOverlap.isEmpty()) {
                // A process in real time waits for most of its run.
                int width = Math.min(MOST_OVERLAPPING, 2 * Runtime.getRuntime().availableProcessors());
                return Optional.of(
                        calibrated(new Way(Way.Place.OWN_JVM, own, width), first, pair.get(0), Optional.empty()));
            }
        }
        Outcome second = runs.execute(own, QuietRun.second(title));
        Way way = new Way(Way.Place.OWN_JVM, own, Math.max(1, spec.parallelism()));
        return second.hasPassed() ? Optional.of(calibrated(way, first, second, againstOverlap)) : Optional.empty();
    }

    private Calibrated calibrated(Way way, Outcome first, Outcome second, Optional<String> againstOverlap) {
        String reasons = againstOverlap
                .map(against -> reason.isEmpty() ? against : reason + ", and " + against)
                .orElse(reason);
        String remarks = (reasons.isEmpty() ? "" : remark(way, reasons)) + " "
                + second.baseline().orElseThrow().adviceOnData();
        return new Calibrated(
                way, first, second, Optional.of(remarks.strip()).filter(text -> !text.isEmpty()), hasRunInOwnJvm);
    }

    private static String remark(Way way, String reason) {
        return "The cases run " + way.words() + ", because " + reason + ".";
    }

    static String inBrackets(Outcome failed) {
        String text = failed.text();
        return " (" + (text.length() > MOST_REASON_CHARS ? text.substring(0, MOST_REASON_CHARS) + "…" : text) + ")";
    }
}

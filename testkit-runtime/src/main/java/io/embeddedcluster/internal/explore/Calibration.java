package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.QuietRun;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.Runs;
import io.embeddedcluster.internal.rest.Hold;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the fastest way in which a test passes without faults: side by side with skipped time, alone, in real time, or in its own JVM. A way counts
 * only if the test passes twice in one JVM, because the next case meets what a run has left behind. The first run always works alone, and shows whether
 * the test has {@link SharedStores}.
 *
 * <p>Threading: the thread of the exploration.
 */
final class Calibration {

    private static final int MOST_REASON_CHARS = 200;

    private final ExplorationSpec spec;
    private final Runs runs;
    private final Runner own;
    private final String title;

    /** Why the way is not the fastest way; empty if it is. */
    private String reason = "";

    private SharedStores stores = SharedStores.UNKNOWN;
    private boolean hasRunInOwnJvm;

    /**
     * The result.
     *
     * @param second the outcome of the second run without faults, with its page
     * @param hasRunInOwnJvm whether the test has run without faults outside of the workers
     */
    record Calibrated(
            Way way, Outcome first, Outcome second, SharedStores stores, List<String> remarks, boolean hasRunInOwnJvm) {

        Baselines baselines() {
            return new Baselines(
                    first.baseline().orElseThrow(), second.baseline().orElseThrow(), Hold.NONE);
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
        Optional<Workers> inRealTime = workers.filter(Workers::maySkipTime);
        // The JVM of the test shows a failure best, but it can fail only because it meets the files of an earlier run.
        if (inRealTime.filter(Workers::differFromOwnJvm).isPresent()) {
            return inWorkers(inRealTime.get(), false).or(() -> afterOwnJvm(Optional.empty()));
        }
        return afterOwnJvm(inRealTime);
    }

    /** @param inRealTime the workers that get a further try if the test passes in its own JVM */
    private Optional<Calibrated> afterOwnJvm(Optional<Workers> inRealTime) {
        Outcome first = alone(own, QuietRun.first());
        hasRunInOwnJvm = true;
        if (!first.hasPassed()) {
            return Optional.empty();
        }
        return inRealTime.flatMap(given -> inWorkers(given, false)).or(() -> withoutWorkers(first));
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
        Way widest = new Way(skipsTime ? Way.Place.WORKERS_THAT_SKIP_TIME : Way.Place.WORKERS, runner, workers.count());
        Attempt attempt = new Attempt(widest, alone(runner, QuietRun.probe("")), () -> QuietRun.probe(title));
        if (attempt.failsAsPair(workers.isCountGiven())) {
            // The pair can have left a port or a file in each of its workers.
            workers.discard();
            attempt.beginAgain(alone(runner, QuietRun.probe("")));
        }
        Optional<Calibrated> found = attempt.result();
        if (found.isEmpty()) {
            workers.discard();
            reason = "the test fails " + (skipsTime ? "with skipped time" : "in a worker")
                    + inBrackets(attempt.second());
        }
        return found;
    }

    private Optional<Calibrated> withoutWorkers(Outcome first) {
        Attempt attempt =
                new Attempt(new Way(Way.Place.OWN_JVM, own, spec.parallelism()), first, () -> QuietRun.second(title));
        attempt.askStores(true);
        return attempt.result();
    }

    private Outcome alone(Runner runner, QuietRun run) {
        Outcome outcome = runs.execute(runner, run);
        stores = stores.plus(outcome.stores());
        return outcome;
    }

    /** The runs that follow a first run in one way. */
    private final class Attempt {

        private final Way widest;
        private final Supplier<QuietRun> secondRun;
        private Outcome first;
        private Optional<Outcome> second = Optional.empty();
        private Optional<String> againstOverlap = Optional.empty();

        Attempt(Way widest, Outcome first, Supplier<QuietRun> secondRun) {
            this.widest = widest;
            this.first = first;
            this.secondRun = secondRun;
        }

        /** Only a second run shows whether a server or a file outlasts a run. */
        void askStores(boolean isWidthGiven) {
            if (!stores.seen().all().isEmpty()) {
                Outcome unusedIsKept = second();
            }
            againstOverlap = stores.againstOverlap(isWidthGiven).filter(any -> widest.width() > 1);
        }

        /** Tries two runs side by side, unless they could share a store. The first of them gets the JVM of the earlier runs. */
        boolean failsAsPair(boolean isWidthGiven) {
            askStores(isWidthGiven);
            if (widest.width() == 1
                    || againstOverlap.isPresent()
                    || !second.orElse(first).hasPassed()) {
                return false;
            }
            List<Outcome> pair =
                    runs.executeTogether(widest.runner(), List.of(QuietRun.probe(title), QuietRun.probe("")));
            againstOverlap = pair.stream()
                    .filter(outcome -> !outcome.hasPassed())
                    .findFirst()
                    .map(failed -> "two runs fail side by side" + inBrackets(failed));
            second = second.or(() -> Optional.of(pair.get(0)));
            return againstOverlap.isPresent();
        }

        void beginAgain(Outcome newFirst) {
            first = newFirst;
            second = Optional.empty();
        }

        /** {@return the second run, which takes place now if it has not yet; or the first run, if the first run has failed} */
        Outcome second() {
            if (second.isEmpty()) {
                second = Optional.of(first.hasPassed() ? alone(widest.runner(), secondRun.get()) : first);
            }
            return second.orElseThrow();
        }

        Optional<Calibrated> result() {
            if (!second().hasPassed()) {
                return Optional.empty();
            }
            Way way = againstOverlap.isPresent() ? new Way(widest.place(), widest.runner(), 1) : widest;
            String reasons = againstOverlap
                    .map(against -> reason.isEmpty() ? against : reason + ", and " + against)
                    .orElse(reason);
            String remarks = (reasons.isEmpty() ? "" : remark(way, reasons)) + " "
                    + second().baseline().orElseThrow().adviceOnData();
            List<String> all = Stream.concat(Stream.of(remarks.strip()), second().remarksOnCode().stream())
                    .filter(text -> !text.isEmpty())
                    .toList();
            return Optional.of(new Calibrated(way, first, second(), stores, all, hasRunInOwnJvm));
        }
    }

    private static String remark(Way way, String reason) {
        return "The cases run " + way.words() + ", because " + reason + ".";
    }

    static String inBrackets(Outcome failed) {
        String text = failed.text();
        return " (" + (text.length() > MOST_REASON_CHARS ? text.substring(0, MOST_REASON_CHARS) + "…" : text) + ")";
    }
}

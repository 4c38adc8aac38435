package io.embeddedcluster.internal.explore.run.way;

import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.plan.Timing;
import io.embeddedcluster.internal.explore.run.BaselineRun;
import io.embeddedcluster.internal.explore.run.Dispatcher;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the fastest way in which a test passes without faults: side by side with skipped time, alone, in real time, or in its own JVM. A way counts
 * only if the test passes twice in one JVM, because the next case meets what a run has left behind. The first run always works alone, and shows whether
 * the test has {@link SharedStores}.
 *
 * <p>Threading: the thread of the exploration.
 */
public final class Calibration {

    private final Way.Jvms jvms;
    private final Dispatcher runs;
    private final int parallelism;
    private final String title;
    private final Consumer<String> progress;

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
    public record Calibrated(
            Way way, Outcome first, Outcome second, SharedStores stores, List<String> remarks, boolean hasRunInOwnJvm) {

        /** {@return both runs without faults} */
        public Baselines baselines() {
            return new Baselines(
                    first.baseline().orElseThrow(), second.baseline().orElseThrow(), Hold.NONE);
        }

        /** {@return whether the test uses a store that no restore reaches, even if each new context gets its own} */
        public boolean hasOtherStore() {
            return stores.warning().isPresent() || !second.stores().all().isEmpty();
        }
    }

    /**
     * Begins without a run.
     *
     * @param parallelism how many cases can run at the same time outside of workers
     * @param title of the page; empty for no page
     * @param progress gets each way in words, before its first run
     */
    public Calibration(Way.Jvms jvms, int parallelism, String title, Consumer<String> progress) {
        this.jvms = jvms;
        this.runs = jvms.runs();
        this.parallelism = parallelism;
        this.title = title;
        this.progress = progress;
    }

    // Reference exploration#slower-modes: the test fails if two copies of it run at once, for example because of a
    // fixed port | in a single extra JVM, one run after the other
    // Reference exploration#slower-modes: the test uses [a database, broker or file that the testkit does not
    // restore](#your-own-stores) | in a single extra JVM, one run after the other
    // Reference exploration#slower-modes: the test fails if the clock jumps forward, or selects rows by the database's
    // `now()` | with the real clock, so each wait takes its full time
    // Reference exploration#slower-modes: the test fails in an extra JVM even without faults | in the JVM in which the
    // build runs its tests
    // Reference exploration#slower-modes: the test runs on [a JDK that the testkit does not know
    // yet](operating-systems.md#newer-jdks-and-libraries) | with the real clock, so each wait takes its full time
    /**
     * Returns the way; empty if the test does not pass twice in its own JVM either, which has then reported the failure.
     *
     * @throws PlanException if a run has tried to reach a server that the user must name
     */
    public Optional<Calibrated> run() {
        reason = jvms.workers().flatMap(Workers::obstacle).orElse("");
        Optional<Workers> workers = jvms.workers().filter(any -> reason.isEmpty());
        return workers.flatMap(this::inFastestWorkers)
                .or(() -> workers.filter(Workers::maySkipTime)
                        .map(this::inRealTime)
                        .orElseGet(this::withoutWorkers));
    }

    private Optional<Calibrated> inFastestWorkers(Workers workers) {
        return inWorkers(workers, workers.maySkipTime() ? Timing.SKIPPED : Timing.REAL);
    }

    /** The JVM of the test shows a failure best, so it comes first. But it can fail only because it meets the files of an earlier run. */
    private Optional<Calibrated> inRealTime(Workers workers) {
        if (!workers.differFromOwnJvm() && !firstInOwnJvm().hasPassed()) {
            return Optional.empty();
        }
        return inWorkers(workers, Timing.REAL).or(this::withoutWorkers);
    }

    /** A plan without workers needs a first run with the agent. If the test has passed here before, a failure shows that it is flaky. */
    private Outcome firstInOwnJvm() {
        BaselineRun run = hasRunInOwnJvm ? BaselineRun.second("") : BaselineRun.first();
        hasRunInOwnJvm = true;
        progress.accept("in the JVM of the test");
        return alone(jvms.own(), run);
    }

    /** The clock of a server in another process does not jump. The first run that shows such a server ends the way. */
    private boolean meetsOtherClock(Workers workers, Timing timing, Outcome run) {
        Optional<String> against = run.baseline()
                .map(Baseline::againstSkippedTime)
                .filter(text -> timing == Timing.SKIPPED && !text.isEmpty());
        against.ifPresent(text -> {
            workers.discard();
            reason = text;
        });
        return against.isPresent();
    }

    private Optional<Calibrated> inWorkers(Workers workers, Timing timing) {
        Way widest = Way.inWorkers(jvms, timing);
        progress.accept(widest.words());
        Runner runner = widest.runner();
        Attempt attempt = new Attempt(widest, alone(runner, BaselineRun.probe("")), () -> BaselineRun.probe(title));
        if (meetsOtherClock(workers, timing, attempt.first)) {
            return Optional.empty();
        }
        if (attempt.failsAsPair(workers.isCountGiven())) {
            // The pair can have left a port or a file in each of its workers.
            workers.discard();
            attempt.beginAgain(alone(runner, BaselineRun.probe("")));
        }
        Optional<Calibrated> found = inNewWorkers(workers, attempt).or(attempt::result);
        if (found.isEmpty()) {
            workers.discard();
            reason = "the test fails " + (timing == Timing.SKIPPED ? timing.words() : "in a worker")
                    + attempt.second().inBrackets();
        }
        return found.filter(way -> !meetsOtherClock(workers, timing, way.second()));
    }

    /** A test can fail only because it meets what its first run has left in the JVM. */
    private Optional<Calibrated> inNewWorkers(Workers workers, Attempt inUsedWorker) {
        if (!inUsedWorker.first.hasPassed() || inUsedWorker.second().hasPassed()) {
            return Optional.empty();
        }
        workers.useEachOnce(Optional.of("the test fails if it runs again in the same JVM"));
        workers.discard();
        Attempt attempt = new Attempt(inUsedWorker.widest, inUsedWorker.first, inUsedWorker.secondRun);
        if (attempt.failsAsPair(workers.isCountGiven())) {
            attempt.beginAgain(inUsedWorker.first);
        }
        Optional<Calibrated> found = attempt.result();
        if (found.isEmpty()) {
            workers.useEachOnce(Optional.empty());
        }
        return found;
    }

    private Optional<Calibrated> withoutWorkers() {
        Way widest = Way.inOwnJvm(jvms, parallelism);
        Attempt attempt = new Attempt(widest, firstInOwnJvm(), () -> BaselineRun.second(title));
        attempt.askStores(true);
        return attempt.result();
    }

    private Outcome alone(Runner runner, BaselineRun run) {
        Outcome outcome = runs.execute(runner, run);
        runs.reasonToStop().ifPresent(reason -> {
            throw PlanException.toMend(reason);
        });
        stores = stores.plus(outcome.stores());
        return outcome;
    }

    /** The runs that follow a first run in one way. */
    private final class Attempt {

        private final Way widest;
        private final Supplier<BaselineRun> secondRun;
        private Outcome first;
        private Optional<Outcome> second = Optional.empty();
        private Optional<String> againstOverlap = Optional.empty();

        Attempt(Way widest, Outcome first, Supplier<BaselineRun> secondRun) {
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
                    runs.executeTogether(widest.runner(), List.of(BaselineRun.probe(title), BaselineRun.probe("")));
            againstOverlap = pair.stream()
                    .filter(outcome -> !outcome.hasPassed())
                    .findFirst()
                    .map(failed -> "two runs fail side by side" + failed.inBrackets());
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
            Way way = againstOverlap.isPresent() ? widest.oneAtATime() : widest;
            String reasons = againstOverlap
                    .map(against -> reason.isEmpty() ? against : reason + ", and " + against)
                    .orElse(reason);
            String remarks = (reasons.isEmpty() ? "" : remark(way, reasons)) + " "
                    + second().baseline().orElseThrow().adviceOnData();
            List<String> all = Stream.concat(Stream.of(remarks.strip()), second().remarks().stream())
                    .filter(text -> !text.isEmpty())
                    .toList();
            return Optional.of(new Calibrated(way, first, second(), stores, all, hasRunInOwnJvm));
        }
    }

    private static String remark(Way way, String reason) {
        return "The cases run " + way.words() + ", because " + reason + ".";
    }
}

package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.cause.Find;
import io.embeddedcluster.internal.explore.judge.Confirmation;
import io.embeddedcluster.internal.explore.judge.Controls;
import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.RunRecord;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.run.FaultRun;
import io.embeddedcluster.internal.explore.run.Outcome;
import io.embeddedcluster.internal.explore.run.Outcome.Ending;
import io.embeddedcluster.internal.explore.run.QuietRun;
import io.embeddedcluster.internal.explore.run.Rehearsal;
import io.embeddedcluster.internal.explore.run.RunData;
import io.embeddedcluster.internal.explore.run.RunReport;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.Runs;
import io.embeddedcluster.internal.explore.run.Showing;
import io.embeddedcluster.internal.explore.suite.OtherTests;
import io.embeddedcluster.internal.report.Album;
import io.embeddedcluster.internal.report.Picture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Tries the cases of a plan until the time is over, and confirms and shows each find.
 *
 * <p>Threading: the thread of the exploration; the runs can have other threads.
 */
final class Search {

    /** A find that has come in each repeat gets so many runs to show itself. A rarer find gets more runs. */
    private static final int SHOWING_TRIES = 3;

    /** Runs without faults are often much cheaper than failing runs. So a turn has as many of them as the time of a failing run allows. */
    private static final int LEAST_CONTROLS_PER_TURN = 2;

    private static final int MOST_CONTROLS_PER_TURN = 5;

    /** The summary names so many incidents of workers. The table and the file have all of them. */
    private static final int MOST_REMARKS = 10;

    private final Exploration exploration;
    private final Agenda agenda;
    private final Way way;
    private final Baselines baselines;
    private final Runs runs;
    private final Album album;
    private final SearchTime time;
    private final Map<Case, JudgedCase> results = new LinkedHashMap<>();

    /** For the signature of each find, the result of a case that fails alike. */
    private final Map<String, Result> signatures = new HashMap<>();

    private final List<OpenRun> open = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final Map<String, AssertionError> failuresOfWorkers = new LinkedHashMap<>();
    private Controls controls = new Controls(2, 0);
    private String firstFailureWithoutFault = "";

    private boolean isStopped;

    private record OpenRun(Case planned, int number, Way way, Duration begin, CompletableFuture<Outcome> end) {}

    Search(
            Exploration exploration,
            Agenda agenda,
            Way way,
            Baselines baselines,
            Runs runs,
            Album album,
            SearchTime time) {
        this.album = album;
        this.agenda = agenda;
        this.exploration = exploration;
        this.way = way;
        this.baselines = baselines;
        this.runs = runs;
        this.time = time;
    }

    void run() {
        while (hasNextCase()) {
            // Even a test that is slower than the limit meets one fault.
            if (isStopped || (isTimeOver() && !(results.isEmpty() && open.isEmpty()))) {
                break;
            }
            Case planned = agenda.take();
            if (isNews(planned)) {
                open.add(begin(planned, way));
            }
        }
        while (!open.isEmpty()) {
            judgeNext();
        }
        results.forEach((planned, ended) -> exploration.suite().others().add(planned, ended.result()));
        // A test that cannot run side by side can have left a port or a file in a static field of its worker.
        if (way.place() != Way.Place.OWN_JVM && way.width() > 1) {
            exploration.workers().ifPresent(Workers::keep);
        }
    }

    /** An open run can still add cases. */
    private boolean hasNextCase() {
        awaitRoom();
        while (agenda.isEmpty() && !open.isEmpty()) {
            judgeNext();
        }
        return !agenda.isEmpty();
    }

    JudgedCase result(Case planned) {
        return results.getOrDefault(planned, JudgedCase.of(Result.NOT_TRIED, ""));
    }

    List<String> remarks() {
        String flaky = "The test has failed in " + controls.failedCount() + " of " + controls.count()
                + " runs without faults" + firstFailureWithoutFault + ".";
        return Stream.concat(Stream.of(flaky).filter(any -> controls.failedCount() > 0), remarks.stream())
                .toList();
    }

    Map<String, AssertionError> failuresOfWorkers() {
        return failuresOfWorkers;
    }

    /** A run in the test's own JVM must not meet the data of earlier tests. */
    private Runner runnerInRealTime() {
        makeRoomForOwnJvm();
        return exploration
                .workers()
                .filter(workers ->
                        way.place() != Way.Place.OWN_JVM && (RunData.hasLeftovers() || workers.differFromOwnJvm()))
                .map(workers -> workers.runner(false))
                .orElse(exploration.own());
    }

    private boolean isTimeOver() {
        return time.isOver() || exploration.suite().budget().isSpent();
    }

    /** A fault that has shown a bug at a moment would show it again at other occurrences, and in each pair. */
    private boolean isNews(Case planned) {
        return results.entrySet().stream()
                .filter(end ->
                        end.getValue().result().isJudged() && end.getValue().result() != Result.PASSED)
                .map(Map.Entry::getKey)
                .filter(failed -> failed.aims().size() == 1)
                .noneMatch(failed -> planned.aims().stream()
                        .anyMatch(aim -> aim.moment().equals(failed.moment())
                                && aim.fault().equals(failed.faults())));
    }

    private OpenRun begin(Case planned, Way how) {
        return new OpenRun(
                planned,
                runs.count() + 1,
                how,
                time.elapsed(),
                runs.begin(how.runner(), FaultRun.first(planned, baselines, album.wantsPassed())));
    }

    /** Judges runs that have ended, until the way has room for one more run. */
    private void awaitRoom() {
        while (open.size() >= way.width()
                || open.stream().anyMatch(run -> run.end().isDone())) {
            judgeNext();
        }
    }

    private void judgeNext() {
        runs.await(CompletableFuture.anyOf(open.stream().map(OpenRun::end).toArray(CompletableFuture<?>[]::new)));
        OpenRun ended =
                open.stream().filter(each -> each.end().isDone()).findFirst().orElseThrow();
        // Of several cases that show one bug, the report has the first case of the plan, whichever worker was faster.
        OpenRun next = runs.await(ended.end()).hasPassed() ? ended : open.get(0);
        open.remove(next);
        Outcome first = runs.await(next.end());
        JudgedCase result = judge(next);
        agenda.learn(next.planned(), result, first.runReport());
        album.add(
                next.planned().name(),
                result.picture(),
                result.result() == Result.PASSED,
                result.result().isFind());
        results.put(next.planned(), result.with(Picture.NONE));
        if (exploration.workers().isPresent() && (result.result().isFind() || result.result() == Result.NOT_REPEATED)) {
            time.giveBack(next.begin());
        }
        isStopped |= result.result() == Result.NOT_TRIED
                || (result.result().isFind() && exploration.spec().endsAtFirstFind());
    }

    private JudgedCase judge(OpenRun run) {
        Outcome first = runs.await(run.end());
        if (first.ending() == Ending.LOST) {
            time.giveAllBack(run.begin());
        }
        if (first.ending() == Ending.FAILED_OUTSIDE
                && first.report().isEmpty()
                && runs.reasonToStop().isEmpty()) {
            remark("In a worker, " + run.planned().name() + " has failed outside of the test method"
                    + Calibration.inBrackets(first) + ", so this case has run again in the test's own JVM.");
            makeRoomForOwnJvm();
            return judge(begin(run.planned(), new Way(Way.Place.OWN_JVM, exploration.own(), 1)));
        }
        if (first.runReport().isEmpty()) {
            return withoutResult(run.planned(), first);
        }
        if (!first.hasPassed() && first.runReport().get().record().faults() == RunRecord.Faults.NONE_CAME) {
            countRunWithoutFault(first);
        }
        if (isStopped && !first.hasPassed()) {
            return JudgedCase.of(Result.NOT_TRIED, "");
        }
        return new FurtherRuns(run, first).decide();
    }

    private void countRunWithoutFault(Outcome outcome) {
        if (!outcome.hasPassed() && controls.failedCount() == 0) {
            firstFailureWithoutFault = Calibration.inBrackets(outcome);
        }
        controls = controls.plus(outcome.hasPassed());
    }

    private JudgedCase withoutResult(Case planned, Outcome outcome) {
        if (outcome.hasStartFailed()) {
            return JudgedCase.of(Result.START_FAILED, "");
        }
        outcome.report().ifPresent(defect -> failuresOfWorkers.putIfAbsent(planned.name(), defect));
        if (outcome.ending() == Ending.LOST) {
            remark("The case " + planned.name() + " has no result, because " + outcome.text() + ".");
        } else if (outcome.ending() == Ending.FAILED_OUTSIDE) {
            remark("The case " + planned.name() + " has no result, because a run has failed outside of the test method"
                    + Calibration.inBrackets(outcome) + ".");
        }
        return JudgedCase.of(outcome.hasBegun() ? Result.UNKNOWN : Result.NOT_TRIED, outcome.text())
                .with(outcome.page());
    }

    private void remark(String sentence) {
        if (remarks.size() < MOST_REMARKS) {
            remarks.add(sentence);
        }
    }

    /** No other run must disturb a run whose failure the user sees. */
    private void makeRoomForOwnJvm() {
        awaitOpenRuns();
        if (way.width() == 1) {
            exploration.workers().ifPresent(Workers::discard);
        } else if (exploration.spec().endsAtFirstFind()) {
            exploration.workers().ifPresent(Workers::keep); // another exploration can use them meanwhile
        }
    }

    private void awaitOpenRuns() {
        open.forEach(run -> runs.await(run.end()));
    }

    /** The runs of one case after its first run. */
    private final class FurtherRuns {

        private final OpenRun run;
        private final Case planned;
        private final Outcome first;
        private final RunReport runReport;
        private Confirmation confirmation;

        FurtherRuns(OpenRun run, Outcome first) {
            this.run = run;
            this.planned = run.planned();
            this.first = first;
            this.runReport = first.runReport().orElseThrow();
            this.confirmation = new Confirmation(runReport.record(), false, List.of());
        }

        JudgedCase decide() {
            if (!confirmation.suspicion().isFind()
                    && Judge.of(runReport.record(), true).isFind()) {
                confirmation = new Confirmation(runReport.record(), bearsLostRequest(), List.of());
            }
            if (!confirmation.suspicion().isFind()) {
                return confirm();
            }
            if (exploration.spec().accepted().has(exploration.spec().test(), planned, runReport.kind())) {
                return ending(Result.ACCEPTED);
            }
            Result suspicion = confirmation.suspicion();
            OtherTests others = exploration.suite().others();
            OtherTests.Bug bug = new OtherTests.Bug(
                    exploration.spec().test(), planned, suspicion.category(), runReport.kind(), runReport.signature());
            others.finderOf(bug)
                    .filter(any -> signatures.putIfAbsent(bug.signature(), suspicion.again()) == null)
                    .ifPresent(test -> remark("The case " + planned.name() + " fails like a find of " + test + "."));
            JudgedCase judged = runReport.signatures().stream()
                    .flatMap(each -> Stream.ofNullable(signatures.get(each)))
                    .findFirst()
                    .map(this::ending)
                    .orElseGet(() -> {
                        awaitOpenRuns();
                        return confirm();
                    });
            if (judged.result().showsBug()) {
                others.add(bug);
            }
            return judged;
        }

        private boolean skipsTime() {
            return run.way().place() == Way.Place.WORKERS_THAT_SKIP_TIME;
        }

        private boolean bearsLostRequest() {
            return planned.withLostRequests()
                    .flatMap(other -> runs.execute(run.way().runner(), FaultRun.comparing(other, baselines))
                            .runReport())
                    .filter(other -> Judge.of(other.record(), false) == Result.PASSED)
                    .isPresent();
        }

        private JudgedCase ending(Result result) {
            boolean hasNotes = first.hasPassed() || result == Result.DIVERTED;
            String difference = hasNotes || runReport.notes().isEmpty()
                    ? ""
                    : Summary.DIFFERENCE + String.join("; ", runReport.notes());
            return new JudgedCase(
                    result, first.text() + difference, hasNotes ? runReport.notes() : List.of(), "", first.page());
        }

        private JudgedCase confirm() {
            Optional<Result> result =
                    confirmation.result(controls, isTimeOver() || (skipsTime() && time.isOverFor(run.begin())));
            if (result.isEmpty()) {
                return skipsTime() && time.postponesConfirmation()
                        ? ending(Result.POSTPONED)
                        : repeat().orElseGet(this::confirm);
            }
            new SavedCase(confirmation, controls, result.get()).save(exploration.spec());
            if (!result.get().isFind()) {
                return ending(result.get());
            }
            return bearsHold() ? show(result.get()) : ending(Result.ASSUMES_TIME);
        }

        /** A key can expire while the testkit holds the test, and no fault is to blame for this. */
        private boolean bearsHold() {
            return runReport.longestHold().isZero()
                    || runs.execute(run.way().runner(), new Rehearsal(baselines, runReport.longestHold()))
                            .hasPassed();
        }

        /** {@return the end of the case, if the run has not taken place} */
        private Optional<JudgedCase> repeat() {
            long turnNanos = System.nanoTime();
            CompletableFuture<Outcome> end =
                    runs.begin(run.way().runner(), FaultRun.confirming(planned, baselines, confirmation));
            controlsBeside(end, turnNanos);
            Outcome outcome = runs.await(end);
            if (outcome.runReport().isEmpty()) {
                return Optional.of(withoutResult(planned, outcome));
            }
            confirmation = confirmation.plus(outcome.runReport().get().record());
            return Optional.empty();
        }

        private void controlsBeside(CompletableFuture<Outcome> repeat, long turnNanos) {
            if (run.way().width() == 1) {
                runs.await(repeat);
            }
            long endNanos = 2 * System.nanoTime() - turnNanos;
            for (int count = 0; count < MOST_CONTROLS_PER_TURN; count++) {
                if (count >= LEAST_CONTROLS_PER_TURN && repeat.isDone() && System.nanoTime() - endNanos > 0) {
                    return;
                }
                control();
            }
        }

        private void control() {
            Outcome control = runs.execute(run.way().runner(), QuietRun.control());
            if (control.hasBegun()) {
                countRunWithoutFault(control);
            }
        }

        /** Skipped time can cause a failure, so a find runs without skipped time if this is cheap. There the testkit cannot hold the test, which can win its race. */
        private JudgedCase show(Result result) {
            ExplorationSpec spec = exploration.spec();
            boolean failsTest = spec.failures().has(result);
            boolean isTooLong = skipsTime() && !time.allows(runReport.time());
            String when = "run " + run.number() + ", and confirmed after "
                    + time.elapsed().toSeconds() + " s";
            Showing showing = new Showing(
                    result,
                    confirmation,
                    when,
                    runReport.line(),
                    spec.accepted().hint(spec.test(), planned, runReport.kind()),
                    failsTest,
                    isTooLong,
                    album.withoutFaults());
            boolean isQuick =
                    result == Result.VIOLATION && runReport.longestHold().isZero() && skipsTime();
            boolean needsRealTime = (failsTest || isQuick) && !isTooLong && !planned.isInSetUp();
            int tries = SHOWING_TRIES * confirmation.repeats().size() / confirmation.failureCount();
            Runner runner = needsRealTime ? runnerInRealTime() : run.way().runner();
            for (int count = 0; count < tries; count++) {
                Outcome shown = runs.execute(runner, FaultRun.showing(planned, baselines, showing));
                if (shown.isReported() || shown.ending() == Ending.WARNED) {
                    return found(showing, shown);
                }
                if (!shown.hasBegun() || shown.ending() == Ending.LOST) {
                    return withoutResult(planned, shown);
                }
                if (!runReport.longestHold().isZero() && !refutes(shown)) {
                    runner = run.way().runner();
                }
            }
            return ending(Result.NOT_IN_REAL_TIME);
        }

        /** {@return whether a run has done the work that the find lacks} */
        private boolean refutes(Outcome shown) {
            return runReport.record().hasWorkLeft()
                    && shown.runReport()
                            .map(RunReport::record)
                            .filter(record -> Judge.of(record, false) == Result.PASSED
                                    && record.differences().isEmpty())
                            .isPresent();
        }

        private JudgedCase found(Showing showing, Outcome shown) {
            shown.report().ifPresent(report -> failuresOfWorkers.put(planned.name(), report));
            exploration
                    .progress()
                    .accept("Confirmed after " + time.elapsed().toSeconds() + " s: "
                            + shown.text().lines().findFirst().orElse("") + " (" + planned.name() + ")");
            if (showing.failsTest()) {
                time.noteFindThatFailsTheBuild();
            }
            Result same = showing.result().again();
            Stream.concat(Stream.of(runReport), shown.runReport().stream())
                    .flatMap(report -> report.signatures().stream())
                    .forEach(each -> signatures.put(each, same));
            return new JudgedCase(
                    showing.result(),
                    showing.failsTest()
                            ? Find.brief(shown.text())
                            : shown.text().strip(),
                    List.of(),
                    runReport.signature(),
                    shown.page());
        }
    }
}

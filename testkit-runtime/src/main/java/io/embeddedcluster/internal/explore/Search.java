package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.FaultRun.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Tries the cases of a plan until the time is over. A failure must come again with skipped time, and then in the test's own JVM.
 *
 * <p>Threading: the thread of the exploration; the runs can have other threads.
 */
final class Search {

    /** A failure counts if it comes again in this number of further runs. */
    private static final int REPETITIONS = 3;

    /** The summary names so many incidents of workers. The table and the file have all of them. */
    private static final int MOST_REMARKS = 10;

    private final Exploration exploration;
    private final Baselines baselines;
    private final Runs runs;
    private final long beginNanos;
    private final Map<Case, Outcome> outcomes = new LinkedHashMap<>();
    private final Set<String> symptoms = new HashSet<>();
    private final List<OpenRun> open = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final Map<String, AssertionError> findsOfWorkers = new LinkedHashMap<>();
    private Way way;
    private Duration limit;
    private boolean isStopped;

    private record OpenRun(Case planned, int number, Way way, long beginNanos, CompletableFuture<Outcome> end) {}

    Search(Exploration exploration, Way way, Baselines baselines, Runs runs, long beginNanos) {
        this.exploration = exploration;
        this.way = way;
        this.baselines = baselines;
        this.runs = runs;
        this.beginNanos = beginNanos;
        // The start of the workers, and the ways that have failed, must not use up the time of the cases.
        this.limit = exploration.spec().limit().plus(exploration.workers().isPresent() ? elapsed() : Duration.ZERO);
    }

    void run(List<Case> order) {
        for (Case planned : order) {
            awaitRoom();
            // Even a test that is slower than the limit meets one fault.
            if (isStopped || (isTimeOver() && !(outcomes.isEmpty() && open.isEmpty()))) {
                break;
            }
            if (isNews(planned)) {
                open.add(begin(planned, way));
            }
        }
        while (!open.isEmpty()) {
            judgeNext();
        }
        // A test that cannot run side by side can have left a port or a file in a static field of its worker.
        if (way.place() != Way.Place.OWN_JVM && way.width() > 1) {
            exploration.workers().ifPresent(Workers::keep);
        }
    }

    Outcome outcome(Case planned) {
        return outcomes.getOrDefault(planned, Outcome.of(Result.NOT_TRIED, ""));
    }

    List<String> remarks() {
        return remarks;
    }

    Map<String, AssertionError> findsOfWorkers() {
        return findsOfWorkers;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }

    private boolean isTimeOver() {
        return elapsed().compareTo(limit) >= 0;
    }

    /** A fault that has shown a bug at a moment would show it again at other occurrences, and in each pair. */
    private boolean isNews(Case planned) {
        return outcomes.entrySet().stream()
                .filter(end -> end.getValue().result() == Result.FOUND
                        || end.getValue().result() == Result.SAME_FAILURE)
                .map(Map.Entry::getKey)
                .filter(failed -> failed.aims().size() == 1 && failed.moment().equals(planned.moment()))
                .noneMatch(failed ->
                        planned.aims().stream().anyMatch(aim -> aim.fault().equals(failed.faults())));
    }

    private OpenRun begin(Case planned, Way how) {
        int number = runs.count() + 1;
        FaultRun run = new FaultRun(planned, Purpose.SEARCH, baselines, new Discovery(number, elapsed(), false));
        return new OpenRun(planned, number, how, System.nanoTime(), runs.begin(how.runner(), run));
    }

    /** Judges runs that have ended, until the way has room for one more run. */
    private void awaitRoom() {
        while (open.size() >= way.width()
                || open.stream().anyMatch(run -> run.end().isDone())) {
            judgeNext();
        }
    }

    private void judgeNext() {
        Runs.await(CompletableFuture.anyOf(open.stream().map(OpenRun::end).toArray(CompletableFuture<?>[]::new)));
        OpenRun ended =
                open.stream().filter(each -> each.end().isDone()).findFirst().orElseThrow();
        // Of several cases that show one bug, the report has the first case of the plan, whichever worker was faster.
        OpenRun next = Runs.await(ended.end()).result() == Result.FOUND ? open.get(0) : ended;
        open.remove(next);
        Outcome outcome = judge(next);
        outcomes.put(next.planned(), outcome);
        isStopped |= outcome.result() == Result.NOT_TRIED
                || (outcome.result() == Result.FOUND && exploration.spec().endsAtFirstFind());
    }

    private Outcome judge(OpenRun run) {
        Outcome first = Runs.await(run.end());
        if (first.incident() == Outcome.Incident.LOST) {
            limit = limit.plusNanos(System.nanoTime() - run.beginNanos()); // a worker that hangs costs only its case
            return lost(run.planned(), first);
        }
        if (first.incident() == Outcome.Incident.FAILED_OUTSIDE) {
            remark("In a worker, " + run.planned().name() + " has failed outside of the test method"
                    + Calibration.inBrackets(first) + ", so this case has run again in the test's own JVM.");
            return judgeInOwnJvm(run.planned());
        }
        if (first.result() != Result.FOUND) {
            return first;
        }
        if (isStopped) {
            return Outcome.of(Result.NOT_TRIED, "");
        }
        if (symptoms.contains(first.symptom())) {
            return Outcome.of(Result.SAME_FAILURE, "");
        }
        Outcome last = run.way().place() == Way.Place.WORKERS_THAT_SKIP_TIME
                ? confirmWithSkippedTime(run, first)
                : repeat(run, Purpose.SHOW, false, first);
        if (last.result() == Result.FOUND) {
            symptoms.addAll(List.of(first.symptom(), last.symptom()));
        }
        return last;
    }

    private Outcome lost(Case planned, Outcome outcome) {
        remark("The case " + planned.name() + " has no result, because " + outcome.text() + ".");
        return outcome;
    }

    private void remark(String sentence) {
        if (remarks.size() < MOST_REMARKS) {
            remarks.add(sentence);
        }
    }

    private Outcome judgeInOwnJvm(Case planned) {
        makeRoomForOwnJvm();
        return judge(begin(planned, inOwnJvm()));
    }

    private Way inOwnJvm() {
        return new Way(Way.Place.OWN_JVM, exploration.own(), 1);
    }

    private Outcome confirmWithSkippedTime(OpenRun run, Outcome suspicion) {
        Outcome confirmed = repeat(run, Purpose.CONFIRM, false, suspicion);
        if (confirmed.result() != Result.FOUND) {
            return confirmed;
        }
        if (confirmed.report().isEmpty()) {
            Outcome shown = repeat(run, Purpose.SHOW, true, suspicion);
            if (shown.result() == Result.NOT_REPEATED && !isTimeOver()) {
                boolean unusedPasses = stillPassesWithoutFaults(run.way());
            }
            return shown;
        }
        if (!stillPassesWithoutFaults(run.way())) {
            return judgeInOwnJvm(run.planned());
        }
        findsOfWorkers.put(run.planned().name(), confirmed.report().get());
        return confirmed;
    }

    /** The clock of a worker gets further and further ahead, for example of the clock of a database. Leaves the workers if the test notices it. */
    private boolean stillPassesWithoutFaults(Way how) {
        Outcome control = runs.execute(how.runner(), QuietRun.probe(""));
        if (!Calibration.hasPassed(control) && way.place() != Way.Place.OWN_JVM) {
            awaitOpenRuns();
            exploration.workers().ifPresent(Workers::discard);
            way = inOwnJvm();
            remarks.add(Calibration.remark(
                    way, "the test has later failed without faults in a worker" + Calibration.inBrackets(control)));
        }
        return Calibration.hasPassed(control);
    }

    /** {@return the outcome of the run in which the failure has come again, or else why it does not count} */
    private Outcome repeat(OpenRun run, Purpose purpose, boolean isConfirmed, Outcome suspicion) {
        Duration confirmedAfter = elapsed();
        if (purpose == Purpose.SHOW) {
            makeRoomForOwnJvm();
        }
        for (int count = 0; count < REPETITIONS && (count == 0 || !isTimeOver()); count++) {
            Discovery discovery = new Discovery(run.number(), isConfirmed ? confirmedAfter : elapsed(), isConfirmed);
            Outcome again = runs.execute(
                    purpose == Purpose.SHOW ? exploration.own() : run.way().runner(),
                    new FaultRun(run.planned(), purpose, baselines, discovery));
            if (again.incident() == Outcome.Incident.LOST) {
                return lost(run.planned(), again);
            }
            if (again.result() == Result.FOUND || again.result() == Result.JUDGED_EARLY) {
                return again;
            }
            isStopped |= again.result() == Result.NOT_TRIED;
        }
        return Outcome.of(Result.NOT_REPEATED, suspicion.text());
    }

    /** No other run must disturb a run whose failure the user sees. */
    private void makeRoomForOwnJvm() {
        awaitOpenRuns();
        if (way.width() == 1) {
            exploration.workers().ifPresent(Workers::discard);
        }
    }

    private void awaitOpenRuns() {
        open.forEach(run -> Runs.await(run.end()));
    }
}

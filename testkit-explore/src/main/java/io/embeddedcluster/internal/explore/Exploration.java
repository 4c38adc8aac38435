package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.explore.confirm.Flakiness;
import io.embeddedcluster.internal.explore.confirm.SearchParts;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Plan;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.plan.agenda.Agenda;
import io.embeddedcluster.internal.explore.plan.agenda.EarlierResults;
import io.embeddedcluster.internal.explore.plan.agenda.Selection;
import io.embeddedcluster.internal.explore.plan.agenda.Suite;
import io.embeddedcluster.internal.explore.plan.count.MomentCounts;
import io.embeddedcluster.internal.explore.run.CallStatesRun;
import io.embeddedcluster.internal.explore.run.Dispatcher;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.way.Calibration;
import io.embeddedcluster.internal.explore.run.way.Way;
import io.embeddedcluster.internal.explore.run.way.Workers;
import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.internal.explore.summary.CasePictures;
import io.embeddedcluster.internal.explore.summary.Explored;
import io.embeddedcluster.internal.explore.summary.JudgedCase;
import io.embeddedcluster.internal.explore.summary.Summary;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The steps of one exploration. Runs without faults choose the way and give the plan. A search runs the {@link CaseStory} of each case.
 * A summary says what the cases have shown.
 *
 * @param own executes the runs whose failures the user sees, in real time
 * @param workers execute the other runs, if the test passes there
 * @param progress gets the {@link ProgressLines} from another thread, one line when the search begins, one line for each find, and one line if the test has stores that the testkit has not created
 */
public record Exploration(
        ExplorationSpec spec,
        Runner own,
        Optional<Workers> workers,
        EarlierResults earlier,
        Suite suite,
        Consumer<String> progress) {

    /** Explores a test of a caller that has no workers and writes no file. Returns nothing if a run without faults has not passed. */
    public static Optional<Summary> summarize(ExplorationSpec spec, Runner runner) {
        return new Exploration(
                        spec, runner, Optional.empty(), EarlierResults.NONE, Suite.of(Optional.empty()), line -> {})
                .run("")
                .map(Explored::summary);
    }

    /**
     * Returns what the runs have tried; empty if a run without faults has not passed.
     *
     * @throws PlanException if the runs without faults give no cases
     */
    public Optional<Explored> run() {
        return suite.budget().spendOn(() -> run(spec.test()));
    }

    private Optional<Explored> run(String title) {
        long beginNanos = System.nanoTime();
        Dispatcher runs = new Dispatcher(own, spec.seed(), spec.outside());
        try (ProgressLines lines = new ProgressLines(spec.test(), ProgressLines.interval(System.getenv()), progress)) {
            return new Calibration(
                            new Way.Jvms(runs, own, workers, spec.endsAtFirstFind()),
                            spec.parallelism(),
                            title,
                            lines::tries)
                    .run()
                    .map(calibrated ->
                            explore(calibrated, runs, lines, () -> Duration.ofNanos(System.nanoTime() - beginNanos)));
        } finally {
            workers.ifPresent(Workers::discard);
        }
    }

    private Explored explore(
            Calibration.Calibrated calibrated, Dispatcher runs, ProgressLines lines, Supplier<Duration> clock) {
        Way way = calibrated.way();
        Optional<String> warning = calibrated.stores().warning();
        Plan whole = Plan.of(calibrated.baselines(), spec.except(), spec.exceptAnywhere(), way.timing());
        Selection selection = new Selection(
                spec,
                whole,
                way.timing(),
                warning.isPresent(),
                calibrated.baselines().moments());

        Plan wanted = selection.plan();
        CaseList cases = new CaseList(
                wanted.cases(),
                selection.spared(calibrated.baselines()).toList(),
                new Agenda(
                        wanted,
                        earlier.beside(suite.others()),
                        runs.seed(),
                        selection::wantsPair,
                        lacksFault(calibrated.baselines())),
                earlier);

        boolean hasNewMoments = cases.agenda().hasUrgentCase();
        Duration limit = hasNewMoments
                ? suite.budget().shareForNewMoments(spec.limit(), suite.waitingCount(), clock.get())
                : suite.budget().share(spec.limit(), suite.waitingCount());
        lines.rehearses(cases.counts(Map.of()));
        progress.accept("Exploring " + spec.test() + ": " + way.words()
                + (hasNewMoments && limit.toSeconds() == 0
                        ? ", with one fault at each new moment"
                        : ", for up to " + limit.toSeconds() + " s"));
        warning.ifPresent(progress.andThen(printed -> runs.guardStores()));
        Baselines baselines = way.rehearse(calibrated.baselines())
                .with(CallStatesRun.observe(runs, way.runner(), calibrated.baselines(), way.width() > 1));
        if (!calibrated.hasOtherStore()) {
            way.keepContexts();
        }

        CasePictures pictures = new CasePictures(calibrated.second().page());
        SearchParts parts =
                new SearchParts(spec, suite, way, runs, baselines, way.searchTime(limit, clock), pictures, progress);
        Map<Case, JudgedCase> results = new Search(parts, cases, lines).run();
        lines.rehearses(cases.counts(results));
        Optional<Flakiness> flakiness = Flakiness.of(parts);
        way.endSearch();

        return new SummingUp(calibrated, selection, cases, parts, flakiness).of(results);
    }

    /** {@return whether a moment is work of the application that no earlier test has given a fault} */
    private Predicate<String> lacksFault(Baselines baselines) {
        return baselines.moments().stream()
                .filter(moment -> moment.role().isWork() && !moment.isInput())
                .map(MomentCounts.Moment::name)
                .filter(suite::lacksFaultAt)
                .collect(Collectors.toSet())::contains;
    }
}

package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Plan;
import io.embeddedcluster.internal.explore.plan.PlanException;
import io.embeddedcluster.internal.explore.run.Rehearsal;
import io.embeddedcluster.internal.explore.run.RunData;
import io.embeddedcluster.internal.explore.run.Runner;
import io.embeddedcluster.internal.explore.run.Runs;
import io.embeddedcluster.internal.explore.suite.Suite;
import io.embeddedcluster.internal.moment.MomentCounter;
import io.embeddedcluster.internal.report.Album;
import io.embeddedcluster.internal.rest.Hold;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Explores one test: calibrates, plans, searches, and sums up.
 *
 * @param own executes the runs whose failures the user sees, in real time
 * @param workers execute the other runs, if the test passes there
 * @param progress gets one line when the search begins, one line for each find, and one line if the test has stores that the testkit has not created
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
        Runs runs = new Runs(own, spec.seed());
        try {
            return new Calibration(spec, runs, own, title)
                    .run(workers)
                    .map(calibrated -> explore(calibrated, runs, beginNanos));
        } finally {
            workers.ifPresent(Workers::discard);
        }
    }

    private Explored explore(Calibration.Calibrated calibrated, Runs runs, long beginNanos) {
        Baselines baselines = calibrated.baselines();
        long stepCount = baselines.first().counts().stepCount();
        if (stepCount > MomentCounter.MOST_STEPS) {
            throw new PlanException("the test has " + stepCount + " requests and effects (expected: at most "
                    + MomentCounter.MOST_STEPS + "; a test with some dozen messages meets the same faults)");
        }
        Plan.requireOwnAddresses(baselines);
        boolean skipsTime = calibrated.way().place() == Way.Place.WORKERS_THAT_SKIP_TIME;
        Plan whole = Plan.of(baselines, spec.except(), skipsTime);
        Optional<String> warning = calibrated.stores().warning();
        // A setup that a fault ends half-way lets the cleanup put back what the setup has never saved.
        Predicate<Case> isHarmless = planned -> warning.isEmpty() || !planned.isInSetUp();
        Plan plan = new Plan(whole.cases(), spec.endsWithPlan() ? List.of() : whole.further())
                .only(isHarmless.and(this::isWantedInShard));
        Duration limit = suite.budget().share(spec.limit(), suite.waitingCount());
        progress.accept("Exploring " + spec.test() + ": " + calibrated.way().words() + ", for up to "
                + limit.toSeconds() + " s");
        warning.ifPresent(progress.andThen(printed -> runs.guardStores()));
        Hold hold = skipsTime ? Rehearsal.findHold(runs, calibrated.way().runner(), baselines) : Hold.NONE;
        Agenda agenda = new Agenda(
                plan,
                earlier.beside(suite.others()),
                runs.seed(),
                (pair, second) -> (skipsTime || !second.needsSkippedTime())
                        && (second.isOnErrorPath() || !spec.endsWithPlan())
                        && isWanted(pair));
        // No restore reaches such a store, even if each new context gets its own.
        boolean hasOtherStore =
                warning.isPresent() || !calibrated.second().stores().all().isEmpty();
        workers.filter(any -> skipsTime && !hasOtherStore).ifPresent(Workers::keepContexts);
        Album album = new Album(calibrated.second().page());
        Supplier<Duration> clock = () -> Duration.ofNanos(System.nanoTime() - beginNanos);
        // The start of the workers, and the ways that have failed, must not use up the time of the cases.
        SearchTime searchTime = new SearchTime(limit, workers.isPresent() ? clock.get() : Duration.ZERO, clock);
        Search search = new Search(this, agenda, calibrated.way(), baselines.with(hold), runs, album, searchTime);
        search.run();
        List<Summary.Row> rows = Stream.of(
                        plan.cases().stream().map(planned -> earlier.row(planned, search.result(planned))),
                        agenda.beyondPlan().stream()
                                .map(further -> earlier.row(further, search.result(further)))
                                .filter(row -> row.result() != Result.NOT_TRIED || row.triedAgo() > 0),
                        Plan.spared(Plan.planned(baselines.moments(), skipsTime)).stream()
                                .filter(this::isWantedInShard)
                                .map(planned -> earlier.row(planned, JudgedCase.of(Result.SPARED, ""))))
                .flatMap(some -> some)
                .toList();
        List<String> remarks = Stream.of(
                        warning.stream(),
                        runs.reasonToStop().stream(),
                        calibrated.remarks().stream(),
                        Stream.of("The test fails if it looks only at rest, so the testkit holds it "
                                        + (hold.equals(Hold.NONE) ? "in no wait." : "only in its last wait."))
                                .filter(any -> skipsTime && hold.scope() != Hold.Scope.EACH_WAIT),
                        unrequested()
                                .filter(name -> whole.all()
                                        .anyMatch(planned -> planned.faults().equals(name)))
                                .map(name -> "Only some deployments have the fault " + name + ". To try it, set "
                                        + ExplorationSpec.ALSO + "=" + name + "."),
                        workers.stream().flatMap(given -> given.remarks().stream()),
                        RunData.remarkOnUnrestored(
                                workers.map(Workers::unrestored).orElse(List.of()))
                                .stream(),
                        MisfitHooks.remarks(baselines.second().counts().clients(), skipsTime).stream(),
                        search.remarks().stream(),
                        Stream.of("Beyond its plan, this exploration has left " + agenda.furtherCount()
                                        + " cases untried.")
                                .filter(any -> agenda.furtherCount() > 0),
                        idleExceptions(whole.all().toList()).stream(),
                        UnusedAcceptances.remarks(spec, baselines, rows).stream(),
                        earlier.damage().stream())
                .flatMap(some -> some)
                .toList();
        List<String> untriedKinds = Stream.concat(
                        baselines.untriedKinds(skipsTime).stream(),
                        Stream.of(
                                        "faults before the test method, because the test has stores that the testkit does not restore")
                                .filter(any -> !whole.all().allMatch(isHarmless)))
                .toList();
        Duration time = clock.get();
        return new Explored(
                new Summary(spec.test(), spec.shard(), runs.count(), time, rows, "", remarks, untriedKinds, false),
                album,
                search.failuresOfWorkers(),
                Optional.of(baselines.second().time()).filter(any -> !calibrated.hasRunInOwnJvm()));
    }

    private Optional<String> idleExceptions(List<Case> all) {
        List<String> idle = spec.exceptAnywhere().stream()
                .filter(name -> all.stream().noneMatch(planned -> Plan.isNamed(planned, name)))
                .toList();
        return Optional.of("This test has no fault or moment for these names of " + ExplorationSpec.EXCEPT + ": "
                        + String.join(", ", idle) + ".")
                .filter(any -> !idle.isEmpty());
    }

    private boolean isWantedInShard(Case planned) {
        return spec.shard().has(planned) && isWanted(planned);
    }

    private Stream<String> unrequested() {
        return FaultType.ON_REQUEST.stream().filter(name -> !spec.also().contains(name));
    }

    private boolean isWanted(Case planned) {
        return spec.caseNames().test(planned.name())
                && unrequested()
                        .noneMatch(name -> planned.aims().stream()
                                .anyMatch(aim -> aim.fault().equals(name)))
                && Stream.concat(spec.except().stream(), spec.exceptAnywhere().stream())
                        .noneMatch(name -> Plan.isNamed(planned, name));
    }
}

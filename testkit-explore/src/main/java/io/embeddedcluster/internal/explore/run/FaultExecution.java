package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.explore.judge.Difference;
import io.embeddedcluster.internal.explore.judge.Evidence;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.FailureRecord.Origin;
import io.embeddedcluster.internal.explore.record.FirstWarning;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.explore.run.hold.HeldTest;
import io.embeddedcluster.internal.explore.run.hold.TestWaits;
import io.embeddedcluster.internal.fault.BeforeCleanup;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link FaultRun} in its world: arms the faults, holds the test, and ends the run with its record. Threading: the thread of the test. */
final class FaultExecution implements Run.Execution {
    private static final Duration RETURN_LIMIT = Duration.ofSeconds(15);
    private static final int MOST_NOTES = 3;

    private final FaultRun run;
    private final Trial trial;
    private final JoinedWorld world;
    private final RequestCallers callers;
    private final Optional<FaultRun.Early> early;
    private final long beginMicros;
    private final Recorder recorder;
    private final Progress progress;
    private final LaterMoments later;
    private final ArmedFaults faults;
    private final FirstWarning warning;
    private final Rest rest;
    private final CoarseClock clock;
    private final HeldTest held;
    private final TestThread watchdog;
    private final TestWaits waits;
    private final List<InstanceFailure> deaths = new ArrayList<>();
    private boolean hasRested;
    private Duration time = Duration.ZERO;

    /** @param beginMicros the time at which the picture of the run begins */
    FaultExecution(
            FaultRun run, Trial trial, RequestCallers callers, Optional<FaultRun.Early> early, long beginMicros) {
        this.run = run;
        this.trial = trial;
        this.callers = callers;
        this.early = early;
        this.beginMicros = beginMicros;
        world = trial.world();
        Moments moments = world.moments();
        Baselines baselines = run.baselines();
        excuseFaultsOfTest();
        recorder = new Recorder(trial, callers, baselines.usual());
        progress = Progress.begin(moments, baselines.progressRule());
        List<ArmedFault> prepared = early.map(begun -> begun.faults().all())
                .orElseGet(() -> run.planned().prepareFaults(moments));
        later = LaterMoments.begin(moments, run.planned().aims().get(0), prepared.get(0), baselines.usualMoments());
        faults = early.map(FaultRun.Early::faults).orElseGet(() -> ArmedFaults.arm(prepared));
        warning = FirstWarning.begin(
                name -> callers.code()
                        .filter(code -> code.isOfMainSources(name) || code.isOfTestSources(name))
                        .isPresent(),
                () -> !faults.hits().isEmpty());
        rest = new Rest(moments, prepared, progress);
        clock = run.purpose().clock(this::idleTimeAfterFaults, rest::quiet);
        if (rest.faultCount() > 0) {
            rest.await(Rest.usual(moments));
        }
        held = run.purpose().hold(rest, baselines.hold(), Rest.usual(moments));
        watchdog = new TestThread(world.members().get(0).engine(), this::mustEnd);
        waits = new TestWaits(moments, callers.code(), wait -> watchdog.hold(wait.line(), () -> held.after(wait)));
    }

    private void excuseFaultsOfTest() {
        world.members().forEach(member -> member.active().unfired().silence());
    }

    private boolean mustEnd() {
        return world.moments().applications().stream().anyMatch(ApplicationEngine::hasLostProcess)
                || run.elapsed().minus(held.uncounted()).compareTo(patience()) > 0;
    }

    private boolean hasLongFault() {
        return faults.hits().stream().anyMatch(Hit::lastsLong);
    }

    private Duration patience() {
        return hasLongFault()
                ? run.longestTest().plus(LongFaults.LONGEST).plus(LongFaults.AFTERMATH)
                : run.longestTest();
    }

    private Duration idleTimeAfterFaults() {
        long nowNanos = System.nanoTime();
        return faults.hits().stream()
                .map(hit -> Duration.ofNanos(nowNanos - Math.max(hit.nanos(), progress.lastUntil(nowNanos))))
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    @Override
    public JoinedWorld world() {
        return world;
    }

    @Override
    public void testHasEnded() {
        excuseFaultsOfTest(); // the test may have added members
        waits.close();
        time = hasLongFault() ? run.elapsed() : run.elapsed().minus(held.uncounted());
        later.close();
        watchdog.close();
        faults.all().forEach(ArmedFault::disarm);
    }

    @Override
    public void finish(Optional<Throwable> failure) throws Throwable {
        try (recorder;
                warning;
                progress;
                clock) {
            Optional<Thrown> thrown = undoFaults(failure.map(this::thrownByTest));
            if (thrown.isPresent()) {
                throw fail(thrown.get());
            }
            RunRecord record = recorder.passed(faults);
            Evidence evidence = Evidence.of(record);
            run.end(Outcome.withFaults(report(record, evidence, evidence, ""), ""));
        } finally {
            faults.all().forEach(fault -> fault.keepEffects(false));
            if (run.wantsPicture()) {
                run.end(run.outcome()
                        .with(Picture.ofCase(
                                run.planned().name(),
                                world.timeline(),
                                run.outcome().text(),
                                beginMicros)));
            }
            awaitClients();
        }
    }

    /** {@return the failure that counts, if the run has one} */
    private Optional<Thrown> undoFaults(Optional<Thrown> ofTest) {
        // An application that the testkit has cured would catch up while it is watched.
        faults.all().forEach(fault -> fault.keepEffects(true));
        Optional<Thrown> ofFaults = faults.undo(world);
        if (ofTest.isEmpty() && ofFaults.isEmpty()) {
            awaitRest();
        }
        takeDeaths();
        return deadProcess().or(() -> ofFaults).or(() -> ofTest).or(this::brokenPromise);
    }

    /** The cleanup of the test follows, and needs clients that work. */
    private void awaitClients() {
        if (!hasRested && faults.all().stream().anyMatch(ArmedFault::wasCutShort)) {
            awaitRest();
        }
        faults.all().stream()
                .flatMapToLong(fault -> fault.recoveredNanos().stream())
                .max()
                .ifPresent(nanos ->
                        BeforeCleanup.awaitPools(world.members(), Duration.ofNanos(System.nanoTime() - nanos)));
    }

    private void awaitRest() {
        if (trial.mayLeaveClients() && !faults.fired().isEmpty()) {
            int population = (int) run.baselines().least(Baseline::population);
            if (population > 0) {
                Polling.await(
                        "the clients are back",
                        RETURN_LIMIT.minus(rest.quiet()),
                        () -> world.moments().areBack(population));
            }
            rest.awaitAfterTest();
        }
        hasRested = true;
    }

    private Thrown thrownByTest(Throwable failure) {
        Optional<StackTraceElement[]> place = watchdog.interruptedAt();
        if (place.isEmpty()) {
            return Thrown.byTest(watchdog.timeOf(failure).orElseGet(System::nanoTime), failure);
        }
        AssertionError endless = new AssertionError(
                "the test still waited after " + patience().toMinutes() + " minutes, so the testkit has ended it");
        endless.setStackTrace(place.get());
        return Thrown.now(Origin.WATCHDOG, endless);
    }

    /** Takes the deaths of all applications, so that neither the check nor the end of the world reports them. */
    private void takeDeaths() {
        world.moments().applications().forEach(application -> deaths.addAll(application.takeDeaths()));
    }

    private Optional<Thrown> deadProcess() {
        return deaths.stream()
                .filter(InstanceFailure::isEndOfProcess)
                .findFirst()
                .map(death -> Thrown.now(Origin.APPLICATION, death));
    }

    private List<String> deadThreads() {
        return deaths.stream()
                .filter(death -> !death.isEndOfProcess())
                .map(InstanceFailure::story)
                .toList();
    }

    private Optional<Thrown> brokenPromise() {
        try {
            world.checkEvenIfIdle();
            return Optional.empty();
        } catch (CheckFailedError failure) {
            return Optional.of(Thrown.byFinalCheck(failure));
        } catch (ClusterStateException failure) {
            return Optional.of(Thrown.withoutResult(failure));
        }
    }

    /** {@return the exception with which the run ends} */
    private Throwable fail(Thrown thrown) {
        String text = FailureText.consequence(thrown.exception());
        if (thrown.origin().isEmpty()) {
            return withoutResult(text);
        }
        FailureRecord.Failure failure = thrown.record(trial, callers.code());
        Waits ofTest = watchAfter(failure);
        takeDeaths();
        RunRecord record = recorder.failed(faults, failure, ofTest);
        FailedTest failed = FailedTest.of(record).orElseThrow();
        if (failed.hasMetShortTimers()) {
            return withoutResult(Unjudged.SHORT_TIMERS.words());
        }
        // The confirming runs have known the callers better than a JVM without the agent does.
        Evidence evidence =
                run.showing().isPresent() && !callers.seesCalls() ? failed.evidenceOfSparedInput() : failed.evidence();
        RunReport report = report(record, evidence, failed.withoutUnaskedWork(), failed.signature());
        run.end(Outcome.withFaults(report, text));
        return run.showing()
                .flatMap(showing -> showing.report(new FailedRun(
                                trial,
                                thrown.exception(),
                                failed,
                                report,
                                recorder.steps(),
                                run.baselines(),
                                deadThreads(),
                                repetition(thrown)))
                        .map(find -> show(find, showing.failsTest(), report, text)))
                .orElseGet(() -> new Dismissal("this failure counts only if further runs confirm it: " + text));
    }

    /** Watches whether the application works on after a failure, unless the application has long been at rest. */
    private Waits watchAfter(FailureRecord.Failure failure) {
        Duration quiet = rest.quietAt(failure.nanos());
        boolean watches = quiet.compareTo(Rest.LONG) < 0 && run.purpose().watchesAfterFailure(held.longestHold());
        if (watches) {
            awaitRest();
            if (run.purpose().watchesUntilFinalRest() && !FailedTest.isFact(failure) && trial.mayLeaveClients()) {
                rest.await(Rest.FINAL);
            }
        }
        return new Waits(
                waits.seesWaits() ? held.left() : null,
                held.longestHold(),
                quiet,
                watches ? progress.lastUntil(System.nanoTime()) : null);
    }

    private RunReport report(RunRecord record, Evidence evidence, Evidence shown, String signature) {
        List<String> notes = Stream.concat(
                        deadThreads().stream().limit(1),
                        shown.differences().stream().map(Difference::note))
                .limit(faults.fired().isEmpty() ? 0 : MOST_NOTES)
                .toList();
        boolean mayGetSecondFault =
                run.purpose() == Purpose.SEARCH && faults.all().size() == 1 && early.isEmpty();
        return new RunReport(
                run.keepsRecord() ? record : null,
                evidence,
                record.hits(),
                FindKind.of(shown),
                signature,
                faults.lastLine(callers).orElse(null),
                warning.text(record.hits().stream().anyMatch(Hit::killsApplication))
                        .orElse(null),
                notes,
                time,
                held.longestHold(),
                mayGetSecondFault ? later.secondFaults() : List.of());
    }

    private String repetition(Thrown thrown) {
        List<ArmedFault.Aim> aims = run.planned().aims();
        return early.map(begun -> begun.place().repetition(trial, aims, thrown.isOfFinalCheck()))
                .orElseGet(() -> trial.repetition(aims, thrown.isOfFinalCheck()));
    }

    private Throwable show(AssertionError find, boolean failsTest, RunReport report, String text) {
        run.end(Outcome.withFaults(report, withNotes(find)).asShown(failsTest));
        return failsTest ? find : new Dismissal("the settings make this find a warning: " + text);
    }

    private static String withNotes(AssertionError find) {
        return Stream.concat(
                        Stream.of(find.getMessage()),
                        Stream.of(find.getSuppressed())
                                .map(note -> "  Note   "
                                        + String.valueOf(note.getMessage()).replace("\n", "\n         ")))
                .collect(Collectors.joining("\n"));
    }

    private Dismissal withoutResult(String text) {
        run.end(Outcome.withoutResult(text));
        return new Dismissal("no result: " + text);
    }
}

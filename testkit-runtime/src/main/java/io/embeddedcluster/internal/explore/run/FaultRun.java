package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.explore.cause.Find;
import io.embeddedcluster.internal.explore.judge.Confirmation;
import io.embeddedcluster.internal.explore.judge.FindKind;
import io.embeddedcluster.internal.explore.judge.Result;
import io.embeddedcluster.internal.explore.judge.RunRecord;
import io.embeddedcluster.internal.explore.judge.RunRecord.Ending;
import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.plan.Traces;
import io.embeddedcluster.internal.explore.plan.Work;
import io.embeddedcluster.internal.explore.state.Difference;
import io.embeddedcluster.internal.explore.state.State;
import io.embeddedcluster.internal.explore.state.UsualState;
import io.embeddedcluster.internal.explore.trial.Dismissal;
import io.embeddedcluster.internal.explore.trial.FailedTest;
import io.embeddedcluster.internal.explore.trial.FailureTimes;
import io.embeddedcluster.internal.explore.trial.StateReader;
import io.embeddedcluster.internal.explore.trial.Thrown;
import io.embeddedcluster.internal.explore.trial.Trial;
import io.embeddedcluster.internal.fault.BeforeCleanup;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.LaterMoments;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.internal.moment.TestInput;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.rest.HeldTest;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.rest.TestWaits;
import io.embeddedcluster.internal.worker.SkippedTime;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Execution;

/** A run with the faults of one case. It observes, and does not judge. If it fails, it ends with a {@link Dismissal}, unless it shows a find. */
public final class FaultRun extends Run {
    private static final long serialVersionUID = 1L;

    /** The testkit interrupts a test that has no deadline of its own after this time, and twice the time of a run without faults. */
    private static final Duration LONGEST_TEST = Duration.ofMinutes(5);

    private static final Duration RETURN_LIMIT = Duration.ofSeconds(15);
    private static final int MOST_NOTES = 3;

    private final Case planned;
    private final Baselines baselines;
    private final @Nullable Confirmation earlier;
    private final @Nullable Showing showing;
    private boolean picturesPass;
    private boolean isFirst;
    private boolean isInKeptContext;
    private transient @Nullable Early early;

    /** The faults of a case that begins before the test method. */
    private record Early(SetUp.Place place, ArmedFaults faults) {}

    private FaultRun(
            Case planned,
            String suffix,
            Baselines baselines,
            @Nullable Confirmation earlier,
            @Nullable Showing showing) {
        super(planned.name() + suffix);
        this.planned = planned;
        this.baselines = baselines;
        this.earlier = earlier;
        this.showing = showing;
    }

    /**
     * Returns the first run of a case.
     *
     * @param picturesPass whether the run makes its picture also if it passes
     */
    public static FaultRun first(Case planned, Baselines baselines, boolean picturesPass) {
        FaultRun run = new FaultRun(planned, "", baselines, null, null);
        run.picturesPass = picturesPass;
        run.isFirst = true;
        return run;
    }

    /** {@return whether this run may use a kept context, and leave its context to the next run} */
    public boolean mayShareContext() {
        return isFirst && !planned.isInSetUp();
    }

    /** {@return the same run for a kept context} Its ids differ from the ids of a new context, so it has its own baselines. */
    public FaultRun inKeptContext(Baselines kept) {
        FaultRun run = first(planned, kept, picturesPass);
        run.isInKeptContext = true;
        return run;
    }

    /** {@return the faults} */
    public Case planned() {
        return planned;
    }

    /** {@return the runs without faults} */
    public Baselines baselines() {
        return baselines;
    }

    /** {@return a run with which the judge compares another case} */
    public static FaultRun comparing(Case planned, Baselines baselines) {
        return new FaultRun(planned, ", to compare", baselines, null, null);
    }

    /** {@return a further run of a suspicious case} */
    public static FaultRun confirming(Case planned, Baselines baselines, Confirmation earlier) {
        return new FaultRun(planned, ", to confirm", baselines, earlier, null);
    }

    /** {@return the run that reports a find} */
    public static FaultRun showing(Case planned, Baselines baselines, Showing showing) {
        return new FaultRun(planned, ", again", baselines, showing.confirmation(), showing);
    }

    @Override
    public boolean hasFaults() {
        return true;
    }

    @Override
    public Picture withoutFaults() {
        return showing == null ? Picture.NONE : showing.withoutFaults();
    }

    private Duration longestTest() {
        return LONGEST_TEST.plus(baselines.longestTime().multipliedBy(2));
    }

    @Override
    public Duration limit() {
        return longestTest().plus(Rest.FINAL);
    }

    @Override
    void beginSetUp(SetUp.Place place, JoinedWorld world) {
        if (planned.isInSetUp()) {
            early = new Early(place, ArmedFaults.arm(planned.prepareFaults(world.moments())));
        }
    }

    @Override
    void endSetUp() {
        if (early != null && !outcome().hasBegun()) {
            if (!early.faults().fired().isEmpty()) {
                end(Outcome.START_FAILED);
            }
            try {
                early.faults().handles().forEach(Fault::close);
            } catch (IllegalStateException hasLostItsCluster) {
                // The failed start has closed the clusters, so nothing is left to undo.
            }
        }
    }

    @Override
    Execution prepare(Trial trial) {
        return new WithFaults(trial);
    }

    /** An application that a fault has hit can also fail while the test closes it. */
    @Override
    public Throwable afterFailedCleanup(Throwable failure) {
        if (outcome().hasPassed()) {
            end(Outcome.withoutResult(
                    failure instanceof InstanceFailure late
                            ? "an instance has failed after the test: " + late.story()
                            : "the test has failed while it cleaned up: " + firstLine(failure.toString())));
        }
        if (!(failure instanceof InstanceFailure)) {
            end(outcome().withFailedCleanup());
        }
        return new Dismissal("the end of a run with faults has failed: " + failure);
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }

    private final class WithFaults implements Execution {
        private final Trial trial;
        private final JoinedWorld world;
        private final StepLog log;
        private final TestInput input;
        private final List<ArmedFault> armed;
        private final ArmedFaults faults;

        private final TestThread watchdog;
        private final CoarseClock clock;
        private final Progress progress;
        private final Rest rest;
        private final HeldTest held;
        private final TestWaits waits;
        private final LaterMoments later;
        private final List<InstanceFailure> deaths = new ArrayList<>();
        private final long beginMicros;
        private boolean hasRested;
        private Duration time = Duration.ZERO;

        WithFaults(Trial trial) {
            this.trial = trial;
            world = trial.world();
            beginMicros = isInKeptContext ? world.timeline().nowMicros() : 0;
            world.members().forEach(member -> member.active().unfired().silence());
            log = StepLog.begin(world.moments());
            progress = Progress.begin(world.moments(), baselines::isProgress);
            input = TestInput.begin(world.moments(), baselines.first().counts());
            armed = early == null
                    ? planned.prepareFaults(world.moments())
                    : early.faults().all();
            later = LaterMoments.begin(world.moments(), planned.aims().get(0), armed.get(0), baselines.usualMoments());
            faults = early == null ? ArmedFaults.arm(armed) : early.faults();
            rest = new Rest(world.moments(), armed, progress);
            // No find may depend on late timers.
            clock = isFirst
                    ? CoarseClock.ofSearch(this::idleTimeAfterFaults, rest::quiet)
                    : new CoarseClock(showing == null ? this::idleTimeAfterFaults : () -> Duration.ZERO, rest::quiet);
            if (rest.faultCount() > 0) {
                rest.await(Rest.usual(world.moments()));
            }
            held = heldTest();
            watchdog = new TestThread(
                    world.members().get(0).engine(),
                    () -> world.moments().applications().stream().anyMatch(ApplicationEngine::hasLostProcess)
                            || elapsed().minus(held.uncounted()).compareTo(patience()) > 0);
            waits = new TestWaits(world.moments(), wait -> watchdog.hold(wait.line(), () -> held.after(wait)));
        }

        /** An application can be slow, so a find must come again after the long rests. Its further runs only exclude chance, and save this time. */
        private HeldTest heldTest() {
            Duration usual = Rest.usual(world.moments());
            if (earlier != null && earlier.failureCount() > 0) {
                return HeldTest.afterFaults(rest, baselines.hold(), usual, usual.multipliedBy(2));
            }
            boolean looksOnce = earlier != null && earlier.first().ending() == Ending.FAILED_AT_REST;
            return HeldTest.afterFaults(rest, baselines.hold(), looksOnce ? Rest.LONG : usual, Rest.FINAL);
        }

        private Duration patience() {
            return faults.hits().stream().anyMatch(Hit::lastsLong)
                    ? longestTest().plus(LongFaults.LONGEST).plus(LongFaults.AFTERMATH)
                    : longestTest();
        }

        private Duration idleTimeAfterFaults() {
            long nowNanos = System.nanoTime();
            return faults.hits().stream()
                    .map(hit -> Duration.ofNanos(nowNanos - Math.max(hit.nanos(), progress.lastUntil(nowNanos))))
                    .min(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
        }

        private List<LaterMoments.SecondFault> secondFaults() {
            return armed.size() == 1 && earlier == null && early == null ? later.secondFaults() : List.of();
        }

        @Override
        public JoinedWorld world() {
            return world;
        }

        @Override
        public void testHasEnded() {
            waits.close();
            time = faults.hits().stream().anyMatch(Hit::lastsLong)
                    ? elapsed()
                    : elapsed().minus(held.uncounted());
            later.close();
            watchdog.close();
            armed.forEach(ArmedFault::disarm);
        }

        @Override
        public void finish(Optional<Throwable> failure) throws Throwable {
            try (log;
                    input;
                    progress;
                    clock) {
                Optional<Thrown> ofTest = failure.map(this::thrownByTest);
                // An application that the testkit has cured would catch up while it is watched.
                armed.forEach(fault -> fault.keepEffects(true));
                Optional<Thrown> ofFaults = faults.undo(world);
                if (ofTest.isEmpty() && ofFaults.isEmpty()) {
                    awaitRest();
                }
                takeDeaths();
                Optional<Thrown> thrown =
                        deadProcess().or(() -> ofFaults).or(() -> ofTest).or(this::brokenPromise);
                if (thrown.isPresent()) {
                    throw fail(thrown.get());
                }
                RunRecord record =
                        RunRecord.passed(faults.state(), !missingWork().isEmpty(), differences());
                end(Outcome.withFaults(report(record, record, ""), ""));
            } finally {
                armed.forEach(fault -> fault.keepEffects(false));
                if ((earlier == null || showing != null)
                        && (picturesPass || !outcome().hasPassed())) {
                    end(outcome()
                            .with(Picture.ofCase(
                                    planned.name(), world.timeline(), outcome().text(), beginMicros)));
                }
                awaitClients();
            }
        }

        /** The cleanup of the test follows, and needs clients that work. */
        private void awaitClients() {
            if (!hasRested && armed.stream().anyMatch(ArmedFault::wasCutShort)) {
                awaitRest();
            }
            armed.stream()
                    .flatMapToLong(fault -> fault.recoveredNanos().stream())
                    .max()
                    .ifPresent(nanos ->
                            BeforeCleanup.awaitPools(world.members(), Duration.ofNanos(System.nanoTime() - nanos)));
        }

        private void awaitRest() {
            if (trial.mayLeaveClients() && !faults.fired().isEmpty()) {
                int population = (int) baselines.least(Baseline::population);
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
                return Thrown.at(watchdog.timeOf(failure).orElseGet(System::nanoTime), failure);
            }
            AssertionError endless = new AssertionError(
                    "the test still waited after " + patience().toMinutes() + " minutes, so the testkit has ended it");
            endless.setStackTrace(place.get());
            return Thrown.now(Ending.WAIT_RAN_OUT, endless);
        }

        /** Takes the deaths of all applications, so that neither the check nor the end of the world reports them. */
        private void takeDeaths() {
            world.moments().applications().forEach(application -> deaths.addAll(application.takeDeaths()));
        }

        private Optional<Thrown> deadProcess() {
            return deaths.stream()
                    .filter(InstanceFailure::isEndOfProcess)
                    .findFirst()
                    .map(death -> Thrown.now(Ending.CRASHED, death));
        }

        private List<String> deadThreads() {
            return deaths.stream()
                    .filter(death -> !death.isEndOfProcess())
                    .map(InstanceFailure::story)
                    .toList();
        }

        private Optional<Thrown> brokenPromise() {
            try {
                world.check();
                return Optional.empty();
            } catch (CheckFailedError failure) {
                return Optional.of(Thrown.byFinalCheck(failure));
            } catch (ClusterStateException failure) {
                return Optional.of(Thrown.withoutResult(failure));
            }
        }

        private RunReport report(RunRecord record, RunRecord shown, String signature) {
            List<String> notes = Stream.concat(
                            deadThreads().stream().limit(1),
                            shown.differences().stream().map(Difference::toString))
                    .limit(faults.fired().isEmpty() ? 0 : MOST_NOTES)
                    .toList();
            return new RunReport(
                    record,
                    FindKind.of(shown),
                    signature,
                    faults.lastLine(world.moments()).orElse(null),
                    notes,
                    time,
                    held.longestHold(),
                    secondFaults());
        }

        private List<String> missingWork() {
            return baselines.missingWork(Work.of(world, log));
        }

        private List<Difference> differences() {
            return baselines.usualState().differences(StateReader.read(world, log));
        }

        /** {@return the exception with which the run ends} */
        private Throwable fail(Thrown thrown) {
            String text = Find.consequence(thrown.exception());
            if (thrown.ending().isEmpty()) {
                return withoutResult(text);
            }
            Duration quiet = rest.quietAt(thrown.nanos());
            FailureTimes times = new FailureTimes(
                    thrown.nanos(),
                    faults.fired(),
                    log,
                    baselines,
                    world.moments().reconnectPause(),
                    quiet.minus(held.longestHold()));
            boolean hasWorkedOn = quiet.compareTo(Rest.LONG) < 0
                    && (earlier == null
                            || earlier.failureCount() == 0
                            || held.longestHold().isZero())
                    && worksOn(thrown);
            takeDeaths();
            Traces traces = Traces.of(world, log);
            if (faults.hits().stream().anyMatch(Hit::lastsLong)
                    && traces.givenUpCount()
                            > baselines.least(run -> run.traces().givenUpCount())) {
                return withoutResult(Result.SHORT_TIMERS.words());
            }
            HeldTest.End lastWait = SkippedTime.isOn() ? held.endBefore(thrown.line()) : HeldTest.End.UNHELD;
            State state = StateReader.read(world, log);
            UsualState usual = baselines.usualState();
            FailedTest failed =
                    new FailedTest(trial, thrown, lastWait, times, missingWork(), traces, usual.differences(state));
            // The confirming runs have known the callers better than the JVM of the test does.
            boolean hasHitInput = (showing == null || SkippedTime.seesCalls()) && failed.mayComeFrom(input);
            RunRecord record = failed.record(faults.state(), hasHitInput, hasWorkedOn);
            RunRecord shown = failed.withoutUnaskedWork(record, state, input);
            RunReport runReport = report(record, shown, failed.signature());
            if (showing == null || !showing.confirmation().failsAlike(record)) {
                end(Outcome.withFaults(runReport, text));
                return new Dismissal("this failure counts only if further runs confirm it: " + text);
            }
            String code = early == null
                    ? trial.repetition(planned.aims(), thrown.isOfFinalCheck())
                    : SetUp.repetition(early.place(), trial, planned.aims(), thrown.isOfFinalCheck());
            AssertionError report = showing.report(
                    new Find(
                            failed,
                            shown.differences(),
                            runReport.kind(),
                            Optional.ofNullable(runReport.line()).or(() -> Optional.ofNullable(showing.line())),
                            deadThreads(),
                            code,
                            !held.longestHold().isZero()),
                    time,
                    early != null);
            end(Outcome.withFaults(runReport, String.valueOf(report.getMessage()))
                    .asShown(showing.failsTest()));
            return showing.failsTest() ? report : new Dismissal("the settings make this find a warning: " + text);
        }

        private Dismissal withoutResult(String text) {
            end(Outcome.withoutResult(text));
            return new Dismissal("no result: " + text);
        }

        /** Watches the application after a failure. The long watch is expensive, so a find needs it only once. */
        private boolean worksOn(Thrown thrown) {
            awaitRest();
            boolean isFact = thrown.ending()
                    .filter(Set.of(Ending.CHECK_FAILED, Ending.CRASHED)::contains)
                    .isPresent();
            if (!isFact && earlier != null && earlier.failureCount() == 0 && trial.mayLeaveClients()) {
                rest.await(Rest.FINAL);
            }
            return !isFact && rest.hasWorkedSince(thrown.nanos());
        }
    }
}

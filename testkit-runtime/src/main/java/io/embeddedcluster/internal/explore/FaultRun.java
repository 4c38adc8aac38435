package io.embeddedcluster.internal.explore;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.explore.judge.Experiment;
import io.embeddedcluster.internal.explore.judge.Failure;
import io.embeddedcluster.internal.explore.judge.Failure.Source;
import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Observation;
import io.embeddedcluster.internal.explore.judge.Observation.Faults;
import io.embeddedcluster.internal.fault.BeforeCleanup;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.LaterMoments;
import io.embeddedcluster.internal.moment.Senders;
import io.embeddedcluster.internal.moment.StepLog;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.world.Closings;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run with the faults of one case. It observes, and does not judge. If it fails, it ends with a {@link Dismissal}, unless it shows a find. */
final class FaultRun extends Run {
    private static final long serialVersionUID = 1L;

    /** The testkit interrupts a test that has no deadline of its own after this time, and twice the time of a run without faults. */
    private static final Duration LONGEST_TEST = Duration.ofMinutes(5);

    private static final Duration LONGEST_WATCH = Duration.ofSeconds(90);

    /** If the clock does not jump, a watch lasts so long, and twice as long as the clients wait before they connect again. */
    private static final Duration REAL_WATCH = Duration.ofSeconds(2);

    private final Case planned;
    private final Baselines baselines;
    private final @Nullable Experiment experiment;
    private final @Nullable Showing showing;
    private boolean picturesPass;
    private transient @Nullable Early early;

    /** The faults of a case that begins before the test method. */
    private record Early(SetUp.Place place, List<ArmedFault> armed, List<Fault> faults, HeldTest held) {}

    private FaultRun(
            Case planned,
            String suffix,
            Baselines baselines,
            @Nullable Experiment experiment,
            @Nullable Showing showing) {
        super(planned.name() + suffix);
        this.planned = planned;
        this.baselines = baselines;
        this.experiment = experiment;
        this.showing = showing;
    }

    /** @param picturesPass whether the run makes its picture also if it passes */
    static FaultRun first(Case planned, Baselines baselines, boolean picturesPass) {
        FaultRun run = new FaultRun(planned, "", baselines, null, null);
        run.picturesPass = picturesPass;
        return run;
    }

    static FaultRun further(Case planned, Baselines baselines, Experiment experiment) {
        return new FaultRun(
                planned,
                experiment == Experiment.UNSERVED || experiment == Experiment.DELAYED ? ", to compare" : ", to confirm",
                baselines,
                experiment,
                null);
    }

    static FaultRun showing(Case planned, Baselines baselines, Showing showing) {
        return new FaultRun(planned, ", again", baselines, null, showing);
    }

    @Override
    public boolean hasFaults() {
        return true;
    }

    @Override
    public boolean showsFind() {
        return showing != null && showing.failsTest();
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
        return longestTest().plus(LONGEST_WATCH);
    }

    @Override
    void beginSetUp(SetUp.Place place, JoinedWorld world) {
        if (planned.isInSetUp()) {
            List<ArmedFault> armed = planned.prepareFaults(world.moments());
            early = new Early(place, armed, armed.stream().map(ArmedFault::arm).toList(), heldTest(world, armed));
        }
    }

    private HeldTest heldTest(JoinedWorld world, List<ArmedFault> armed) {
        return new HeldTest(world.moments(), armed, (int) baselines.least(Baseline::population));
    }

    @Override
    void endSetUp() {
        if (early != null && !outcome().hasBegun()) {
            early.held().close();
            if (early.armed().stream().anyMatch(fault -> fault.hit().isPresent())) {
                end(Outcome.START_FAILED);
            }
            try {
                early.faults().forEach(Fault::close);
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

    /** @param nanos when the run has failed, as {@link System#nanoTime} has it */
    private record Thrown(Source source, Throwable exception, long nanos) {
        static Thrown now(Source source, Throwable exception) {
            return new Thrown(source, exception, System.nanoTime());
        }
    }

    private final class WithFaults implements Execution {
        private final Trial trial;
        private final JoinedWorld world;
        private final StepLog log;
        private final Senders senders;
        private final List<ArmedFault> armed;
        private final List<Fault> faults;

        private final TestThread watchdog;
        private final CoarseClock clock;
        private final HeldTest held;
        private final LaterMoments later;
        private final List<InstanceFailure> deaths = new ArrayList<>();
        private boolean hasRested;

        WithFaults(Trial trial) {
            this.trial = trial;
            world = trial.world();
            world.members().forEach(member -> member.active().unfired().silence());
            log = StepLog.begin(world.moments());
            senders = Senders.begin(world.moments(), baselines.first().counts());
            armed = early == null ? planned.prepareFaults(world.moments()) : early.armed();
            later = LaterMoments.begin(world.moments(), planned.aims().get(0), armed.get(0), baselines.usualMoments());
            faults = early == null ? armed.stream().map(ArmedFault::arm).toList() : early.faults();
            // No find may depend on late timers.
            clock = new CoarseClock(showing == null ? this::idleTimeAfterFaults : () -> Duration.ZERO);
            Optional.ofNullable(early).map(Early::held).ifPresent(HeldTest::close);
            held = heldTest(world, armed);
            held.hold();
            if (experiment == Experiment.HELD_TEST) {
                held.holdOnceFor(this::awaitRetries);
            }
            watchdog = new TestThread(
                    world.members().get(0).engine(),
                    () -> world.moments().applications().stream().anyMatch(ApplicationEngine::hasLostProcess)
                            || elapsed().compareTo(patience()) > 0);
        }

        private Duration patience() {
            return hits().stream().anyMatch(Hit::lastsLong)
                    ? longestTest().plus(LongFaults.LONGEST).plus(LongFaults.AFTERMATH)
                    : longestTest();
        }

        private Duration idleTimeAfterFaults() {
            return armed.stream()
                    .flatMap(fault -> fault.hit().stream())
                    .flatMap(hit -> Stream.of(
                            Duration.ofNanos(System.nanoTime() - hit.nanos()),
                            world.moments().sinceProgress()))
                    .min(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
        }

        private void awaitRetries() {
            armed.forEach(ArmedFault::awaitRest);
            new Rest(world.moments(), log).awaitRetries();
        }

        private List<LaterMoments.SecondFault> secondFaults() {
            return armed.size() == 1 && experiment == null && early == null ? later.secondFaults() : List.of();
        }

        private List<ArmedFault> fired() {
            return armed.stream()
                    .filter(fault -> fault.hit().isPresent())
                    .sorted(Comparator.comparingLong(
                            fault -> fault.hit().orElseThrow().micros()))
                    .toList();
        }

        @Override
        public JoinedWorld world() {
            return world;
        }

        @Override
        public void testHasEnded() {
            held.close();
            later.close();
            watchdog.close();
            armed.forEach(ArmedFault::disarm);
        }

        @Override
        public void finish(Optional<Throwable> failure) throws Throwable {
            try (log;
                    senders;
                    clock) {
                Optional<Thrown> ofTest = failure.map(this::thrownByTest);
                // An application that the testkit has cured would catch up while it is watched.
                armed.forEach(fault -> fault.keepEffects(true));
                Optional<Thrown> ofFaults = undoFaults();
                if (ofTest.isEmpty() && ofFaults.isEmpty()) {
                    awaitRest();
                }
                takeDeaths();
                Optional<Thrown> thrown =
                        deadProcess().or(() -> ofFaults).or(() -> ofTest).or(this::brokenPromise);
                if (thrown.isPresent()) {
                    throw fail(thrown.get());
                }
                end(Outcome.observed(
                        new Observed(
                                new Observation(faultsAtEnd(), null),
                                "",
                                notesOfPassedTest(),
                                elapsed(),
                                secondFaults()),
                        ""));
            } finally {
                armed.forEach(fault -> fault.keepEffects(false));
                if (experiment == null && (picturesPass || !outcome().hasPassed())) {
                    end(outcome()
                            .with(Picture.ofCase(
                                    planned.name(), world.timeline(), outcome().text())));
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
            hasRested = true;
            if (trial.mayLeaveClients()) {
                new Rest(world.moments(), log).await((int) baselines.least(Baseline::population));
            }
        }

        private Thrown thrownByTest(Throwable failure) {
            Optional<StackTraceElement[]> place = watchdog.interruptedAt();
            if (place.isEmpty()) {
                return new Thrown(
                        FailedTest.sourceOf(failure),
                        failure,
                        watchdog.timeOf(failure).orElseGet(System::nanoTime));
            }
            AssertionError endless = new AssertionError(
                    "the test still waited after " + patience().toMinutes() + " minutes, so the testkit has ended it");
            endless.setStackTrace(place.get());
            return Thrown.now(Source.TEST, endless);
        }

        /** {@return the failure of a fault; if a single fault cannot start an instance again, the application is to blame} */
        private Optional<Thrown> undoFaults() {
            try {
                Closings.runAll(
                        faults.stream().<Runnable>map(fault -> fault::close).toList());
                world.await().isRecovered();
                return Optional.empty();
            } catch (ClusterStateException notRecovered) {
                return Optional.of(Thrown.now(Source.NO_RESULT, notRecovered));
            } catch (IllegalStateException problem) {
                Throwable failure = Objects.requireNonNullElse(problem.getCause(), problem);
                return Optional.of(Thrown.now(
                        failure instanceof InstanceFailure && faults.size() == 1
                                ? Source.DEAD_INSTANCE
                                : Source.NO_RESULT,
                        failure));
            }
        }

        /** Takes the deaths of all applications, so that neither the check nor the end of the world reports them. */
        private void takeDeaths() {
            world.moments().applications().forEach(application -> deaths.addAll(application.takeDeaths()));
        }

        private Optional<Thrown> deadProcess() {
            return deaths.stream()
                    .filter(InstanceFailure::isEndOfProcess)
                    .findFirst()
                    .map(death -> Thrown.now(Source.DEAD_INSTANCE, death));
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
                return Optional.of(Thrown.now(FailedTest.sourceOf(failure), failure));
            } catch (ClusterStateException failure) {
                return Optional.of(Thrown.now(Source.NO_RESULT, failure));
            }
        }

        private Faults faultsAtEnd() {
            if (fired().size() < armed.size()) {
                return fired().isEmpty() ? Faults.NONE_CAME : Faults.ONLY_SOME_CAME;
            }
            if (!armed.stream().allMatch(ArmedFault::hadTarget)) {
                return Faults.HAD_NO_TARGET;
            }
            return armed.stream().anyMatch(ArmedFault::wasCutShort) ? Faults.STILL_LASTED : Faults.WERE_UNDONE;
        }

        private List<Hit> hits() {
            return fired().stream().flatMap(fault -> fault.hit().stream()).toList();
        }

        private List<String> notesOfPassedTest() {
            return fired().isEmpty()
                    ? List.of()
                    : Stream.concat(
                                    deadThreads().stream().limit(1),
                                    Differences.notes(baselines, Work.of(world, log, System.nanoTime()), hits())
                                            .stream())
                            .toList();
        }

        /** {@return the exception with which the run ends} */
        private Throwable fail(Thrown thrown) {
            String text = Find.consequence(thrown.exception());
            if (thrown.source() == Source.NO_RESULT) {
                end(Outcome.withoutResult(text));
                return new Dismissal("no result: " + text);
            }
            Duration time = elapsed();
            FailureTimes times = new FailureTimes(
                    thrown.nanos(), fired(), log, baselines, world.moments().reconnectPause(), held.releaseNanos());
            boolean isHasty = thrown.source() == Source.TEST && !times.hasWaited();
            if (isHasty) {
                awaitRest();
            }
            Differences differences = new Differences(
                    baselines,
                    Work.of(world, log, isHasty ? System.nanoTime() : thrown.nanos()),
                    Traces.of(world, log));
            FailedTest failed = new FailedTest(trial, thrown.source(), thrown.exception(), times, differences);
            Failure failure = failed.observe(senders, watch(), held.place());
            takeDeaths();
            boolean lasted = !fired().isEmpty() && times.sinceRecovery().isZero();
            Observation observation = new Observation(lasted ? Faults.STILL_LASTED : faultsAtEnd(), failure);
            Observed observed =
                    new Observed(observation, failed.signature(), differences.newDestinations(), time, secondFaults());
            if (showing == null || !Judge.failsAlike(observation, showing.evidence())) {
                end(Outcome.observed(observed, text));
                return new Dismissal("this failure counts only if further runs confirm it: " + text);
            }
            AssertionError report = showing.report(
                    new Find(
                            failed,
                            planned,
                            deadThreads(),
                            Optional.ofNullable(early).map(Early::place)),
                    time);
            end(Outcome.observed(observed, String.valueOf(report.getMessage())).asShown(showing.failsTest()));
            return showing.failsTest() ? report : new Dismissal("the settings make this find a warning: " + text);
        }

        /** {@return when the watch after a failure has ended, if this run has one} */
        private OptionalLong watch() {
            if (!trial.mayLeaveClients()
                    || (experiment != Experiment.WATCHED_REPEAT && experiment != Experiment.HELD_TEST)) {
                return OptionalLong.empty();
            }
            boolean unusedHasJumped = Rest.idle(
                    LONGEST_WATCH,
                    REAL_WATCH.plus(world.moments().reconnectPause().multipliedBy(2)));
            return OptionalLong.of(System.nanoTime());
        }
    }
}

package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.check.CheckFailedError;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.count.LaterMoments;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.ClusterStateException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Takes the steps of a {@link FaultRun} in their order, from the arming of its faults to its record. Threading: the thread of the test. */
final class FaultExecution implements Run.Execution {
    private final FaultRun run;
    private final Trial trial;
    private final JoinedWorld world;
    private final RequestCallers callers;
    private final long beginMicros;
    private final Recorder recorder;
    private final Progress progress;
    private final LaterMoments later;
    private final ArmedFaults faults;
    private final InstanceDeaths deaths;
    private final ReportDraft draft;
    private final CoarseClock clock;
    private final WatchedTest test;
    private final Aftermath aftermath;

    /** @param beginMicros the time at which the picture of the run begins */
    FaultExecution(FaultRun run, Trial trial, RequestCallers callers, long beginMicros) {
        this.run = run;
        this.trial = trial;
        this.callers = callers;
        this.beginMicros = beginMicros;
        world = trial.world();
        Moments moments = world.moments();
        Baselines baselines = run.baselines();
        excuseFaultsOfTest();
        recorder = new Recorder(trial, callers, baselines.usual());
        progress = Progress.begin(moments, baselines.progressRule());
        List<ArmedFault> prepared = run.early()
                .map(begun -> begun.faults().all())
                .orElseGet(() -> run.planned().prepareFaults(moments));
        later = LaterMoments.begin(moments, run.planned().aims().get(0), prepared.get(0), baselines.usualMoments());
        faults = run.early().map(FaultRun.Early::faults).orElseGet(() -> ArmedFaults.arm(prepared));
        deaths = new InstanceDeaths(moments);
        draft = new ReportDraft(run, faults, callers, later, deaths);
        Rest rest = new Rest(moments, prepared, progress);
        clock = run.purpose().clock(this::idleTimeAfterFaults, rest::quiet);
        if (rest.faultCount() > 0) {
            rest.await(Rest.usual(moments));
        }
        test = new WatchedTest(run, world, callers, faults, rest);
        aftermath = new Aftermath(run, trial, faults, rest, progress);
    }

    private void excuseFaultsOfTest() {
        world.members().forEach(member -> member.active().unfired().silence());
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
        later.close();
        test.close();
        faults.all().forEach(ArmedFault::disarm);
    }

    @Override
    public void finish(Optional<Throwable> failure) throws Throwable {
        Conclusion conclusion = new Conclusion(run, trial, callers, draft, test);
        try (recorder;
                draft;
                progress;
                clock) {
            Optional<Thrown> thrown = undoFaults(failure.map(test::thrown));
            if (thrown.isPresent()) {
                throw fail(thrown.get(), conclusion);
            }
            conclusion.pass(recorder.passed(faults));
        } finally {
            faults.all().forEach(fault -> fault.keepEffects(false));
            if (run.wantsPicture()) {
                run.end(run.outcome()
                        .with(Picture.ofCase(
                                run.planned().words(),
                                world.timeline(),
                                run.outcome().text(),
                                beginMicros)));
            }
            aftermath.awaitClients();
        }
    }

    /** {@return the failure that counts, if the run has one} */
    private Optional<Thrown> undoFaults(Optional<Thrown> ofTest) {
        // An application that the testkit has cured would catch up while it is watched.
        faults.all().forEach(fault -> fault.keepEffects(true));
        Optional<Thrown> ofFaults = faults.undo(world);
        if (ofTest.isEmpty() && ofFaults.isEmpty()) {
            aftermath.awaitRest();
        }
        deaths.take();
        return deaths.ofProcess().or(() -> ofFaults).or(() -> ofTest).or(this::brokenPromise);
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
    private Throwable fail(Thrown thrown, Conclusion conclusion) {
        if (thrown.origin().isEmpty()) {
            return conclusion.withoutResult(FailureText.consequence(thrown.exception()));
        }
        FailureRecord.Failure failure = thrown.record(trial, callers.code());
        Waits waits = aftermath.watchAfter(failure, test);
        deaths.take();
        return conclusion.fail(
                thrown, recorder.failed(faults, failure, waits, test.calls()), recorder.steps(), deaths.ofThreads());
    }
}

package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.engine.Polling;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.fault.BeforeCleanup;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.internal.rest.Rest;
import java.time.Duration;

/** Waits for the application after the test method of a run with faults has ended. Threading: the thread of the test. */
final class Aftermath {
    private final FaultRun run;
    private final Trial trial;
    private final ArmedFaults faults;
    private final Rest rest;
    private final Progress progress;
    private boolean hasRested;

    Aftermath(FaultRun run, Trial trial, ArmedFaults faults, Rest rest, Progress progress) {
        this.run = run;
        this.trial = trial;
        this.faults = faults;
        this.rest = rest;
        this.progress = progress;
    }

    /** Waits until the clients are back, and the application rests. */
    void awaitRest() {
        if (trial.mayLeaveClients() && !faults.fired().isEmpty()) {
            int population = (int) run.baselines().least(Baseline::population);
            if (population > 0) {
                Polling.await(
                        "the clients are back",
                        Rest.RETURN_LIMIT.minus(rest.quiet()),
                        () -> trial.world().moments().areBack(population));
            }
            rest.awaitAfterTest();
        }
        hasRested = true;
    }

    /** Watches whether the application works on after a failure, unless the application has long been at rest. */
    Waits watchAfter(FailureRecord.Failure failure, WatchedTest test) {
        Duration quiet = rest.quietAt(failure.nanos());
        boolean watches = quiet.compareTo(Rest.LONG) < 0 && run.purpose().watchesAfterFailure(test.longestHold());
        if (watches) {
            awaitRest();
            if (run.purpose().watchesUntilFinalRest() && !FailedTest.isFact(failure) && trial.mayLeaveClients()) {
                rest.await(Rest.FINAL);
            }
        }
        return test.waits(quiet, watches ? progress.lastUntil(System.nanoTime()) : null);
    }

    // Reference exploration#your-own-stores: Clean up in `@AfterEach`, because all faults are over by then. A `finally`
    // block in the test can still run during an outage.
    // Reference exploration#your-own-stores: A fault may have broken your old connections. So use a new connection for
    // the cleanup, or a pool that validates its connections. A pool does not validate a connection that it has just
    // used, so the testkit briefly delays `@AfterEach`. This works for HikariCP, and for Tomcat's pool with
    // `testOnBorrow`.
    /** The cleanup of the test follows, and needs clients that work. */
    void awaitClients() {
        if (!hasRested && faults.all().stream().anyMatch(ArmedFault::wasCutShort)) {
            awaitRest();
        }
        faults.all().stream()
                .flatMapToLong(fault -> fault.recoveredNanos().stream())
                .max()
                .ifPresent(nanos ->
                        BeforeCleanup.awaitPools(trial.world().members(), Duration.ofNanos(System.nanoTime() - nanos)));
    }
}

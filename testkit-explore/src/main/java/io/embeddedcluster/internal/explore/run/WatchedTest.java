package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.application.ApplicationEngine;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.catalog.LongFaults;
import io.embeddedcluster.internal.explore.record.AnsweredCall;
import io.embeddedcluster.internal.explore.record.FailureRecord.Origin;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.Waits;
import io.embeddedcluster.internal.explore.run.call.CallsToApplication;
import io.embeddedcluster.internal.explore.run.hold.HeldTest;
import io.embeddedcluster.internal.explore.run.hold.TestWaits;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.moment.Hit;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Controls the time of a test with faults: it prolongs the waits of the test until the application rests, and ends a test that would wait for ever.
 * Threading: the thread of the test.
 */
final class WatchedTest implements AutoCloseable {
    private final FaultRun run;
    private final Moments moments;
    private final ArmedFaults faults;
    private final HeldTest held;
    private final HeldInput input;
    private final TestThread thread;
    private final TestWaits waits;
    private final Optional<CallsToApplication> calls;
    private Duration time = Duration.ZERO;

    WatchedTest(FaultRun run, JoinedWorld world, RequestCallers callers, ArmedFaults faults, Rest rest) {
        this.run = run;
        this.faults = faults;
        moments = world.moments();
        held = run.purpose().hold(rest, run.baselines().hold(), Rest.usual(moments));
        input = new HeldInput(run.planned(), moments);
        thread = new TestThread(world.members().get(0).engine(), this::mustEnd);
        waits = TestWaits.holding(
                moments,
                callers.code(),
                run.baselines().hold(),
                wait -> thread.hold(wait.line(), () -> held.after(wait)));
        calls = LoadedAgent.find()
                .filter(_ -> !run.baselines().calls().isEmpty())
                .map(agent -> CallsToApplication.watch(
                        agent,
                        run.baselines().calledMethods(),
                        callers.code().orElseThrow(),
                        Optional.<CallsToApplication.Listener>of((_, call) -> repeatsAtRest(call, rest))
                                .filter(_ -> run.purpose() == Purpose.REPEAT_CALLS)));
    }

    private boolean repeatsAtRest(AnsweredCall call, Rest rest) {
        List<TestCalls.Call> usual = TestCalls.inEach(run.baselines().calls(), call.id());
        boolean hasFailed =
                TestCalls.Call.allChangeData(usual) && call.comparedWith(usual).isUnusual();
        if (hasFailed) {
            // The second fault of a pair must not hit the repeat.
            faults.all().stream().filter(fault -> fault.hit().isEmpty()).forEach(ArmedFault::disarm);
            rest.await(Rest.usual(moments));
        }
        return hasFailed;
    }

    private boolean mustEnd() {
        return moments.applications().stream().anyMatch(ApplicationEngine::hasLostProcess)
                || run.elapsed().minus(held.uncounted()).compareTo(patience()) > 0;
    }

    private Duration patience() {
        return hasLongFault()
                ? run.longestTest().plus(LongFaults.LONGEST).plus(LongFaults.AFTERMATH)
                : run.longestTest();
    }

    private boolean hasLongFault() {
        return faults.hits().stream().anyMatch(Hit::lastsLong);
    }

    /** The test method has ended. */
    @Override
    public void close() {
        waits.close();
        input.close();
        calls.ifPresent(CallsToApplication::close);
        time = hasLongFault() ? run.elapsed() : run.elapsed().minus(held.uncounted());
        thread.close();
    }

    /** {@return the failure of the test method, or the reason for which the testkit has interrupted it} */
    Thrown thrown(Throwable failure) {
        Optional<StackTraceElement[]> place = thread.interruptedAt();
        if (place.isEmpty()) {
            return Thrown.byTest(thread.timeOf(failure).orElseGet(System::nanoTime), failure);
        }
        AssertionError endless = new AssertionError(
                "the test still waited after " + patience().toMinutes() + " minutes, so the testkit has ended it");
        endless.setStackTrace(place.get());
        return Thrown.now(Origin.WATCHDOG, endless);
    }

    /** {@return as {@link RunReport#time}} */
    Duration time() {
        return time;
    }

    /** {@return the calls of the test to its application; empty if they are not known} */
    Optional<List<AnsweredCall>> calls() {
        return calls.flatMap(CallsToApplication::answered);
    }

    Duration delayOfInput() {
        return input.time();
    }

    Duration longestHold() {
        return held.longestHold();
    }

    /** {@return the record of the test's waits} The parameters are the last two components of {@link Waits}. */
    Waits waits(Duration quiet, @Nullable Long lastProgressNanos) {
        return new Waits(waits.seesWaits() ? held.left() : null, held.longestHold(), quiet, lastProgressNanos);
    }
}

package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.parallel.Execution;

/** A run without faults that waits for rest before and after each call of its test. It shows the states that a whole call leaves. */
public final class CallStatesRun extends RehearsalRun {

    private static final long serialVersionUID = 1L;

    private final Baselines baselines;
    private final boolean restsLong;

    private CallStatesRun(Baselines baselines, boolean restsLong) {
        super(", with rest around each call");
        this.baselines = baselines;
        this.restsLong = restsLong;
    }

    // Reference exploration#calls-that-the-testkit-cannot-judge: The testkit judges calls only in the default mode of
    // an exploration, in which [extra JVMs run the test and skip idle time](#slower-modes). It sees only the calls on
    // the thread of the test.
    /**
     * Returns the calls of two such runs; empty if the test makes no call that uses a server, or if a run fails. The rests of the runs differ, so the runs
     * agree only on data that does not depend on time.
     *
     * @param mayOverlap whether two runs can take place side by side
     */
    public static List<TestCalls> observe(Dispatcher runs, Runner runner, Baselines baselines, boolean mayOverlap) {
        if (baselines.calledMethods().isEmpty()) {
            return List.of();
        }
        CompletableFuture<Outcome> first = runs.begin(runner, new CallStatesRun(baselines, false));
        if (!mayOverlap && !runs.await(first).hasPassed()) {
            return List.of();
        }
        Optional<TestCalls> second =
                runs.execute(runner, new CallStatesRun(baselines, true)).calls();
        return runs.await(first)
                .calls()
                .flatMap(one -> second.map(other -> List.of(one, other)))
                .orElse(List.of());
    }

    @Override
    public Duration limit() {
        return BaselineRun.LIMIT.plus(Rest.LONG.multipliedBy(2L * RestingCalls.MOST_RESTING_CALLS));
    }

    @Override
    Execution prepare(Trial trial, RequestCallers callers) {
        JoinedWorld world = trial.world();
        RestingCalls calls = new RestingCalls(
                world, callers.code().orElseThrow(), baselines, restsLong ? Rest.LONG : Rest.usual(world.moments()));
        TestThread watchdog =
                new TestThread(world.members().get(0).engine(), () -> elapsed().compareTo(limit()) > 0);
        return holding(
                world,
                () -> {
                    calls.close();
                    watchdog.close();
                },
                calls::record);
    }
}

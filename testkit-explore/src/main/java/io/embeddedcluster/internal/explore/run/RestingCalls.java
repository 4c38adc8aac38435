package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.StateReader;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.TestReads;
import io.embeddedcluster.internal.explore.run.stub.WebRequests;
import io.embeddedcluster.internal.jvm.LoadedAgent;
import io.embeddedcluster.internal.moment.Moments;
import io.embeddedcluster.internal.moment.Progress;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.source.CallOfTest;
import io.embeddedcluster.internal.source.TestCode;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Holds a test before and after each of its calls, until the application rests, and reads the state then.
 *
 * <p>Threading: the thread of the test, in the middle of a call. So no exception may leave a hook.
 */
final class RestingCalls implements AutoCloseable {

    /** Each rest costs processor time. */
    static final int MOST_CALLS = 8;

    /** A test can read through its application in a loop. */
    private static final int MOST_LOOKS = 100;

    private final Thread test = Thread.currentThread();
    private final JoinedWorld world;
    private final TestCode code;
    private final Duration restTime;
    private final StepLog log;
    private final Progress progress;
    private final Rest rest;
    private final TestReads reads;
    private final WebRequests requests;
    private final List<Runnable> closings = new ArrayList<>();
    private final List<TestCalls.Call> calls = new ArrayList<>();

    private State state = new State(Map.of(), false);
    private long progressAtRest = -1;
    private boolean hasLaterWork;
    private int lookCount;

    RestingCalls(JoinedWorld world, TestCode code, Baselines baselines, Duration restTime) {
        this.world = world;
        this.code = code;
        this.restTime = restTime;
        Moments moments = world.moments();
        log = StepLog.begin(moments);
        progress = Progress.begin(moments, baselines.progressRule());
        rest = new Rest(moments, List.of(), progress);
        reads = new TestReads(baselines.usual());
        LoadedAgent agent = LoadedAgent.ofWorker().orElseThrow();
        requests = new WebRequests(agent, code);
        closings.addAll(List.of(
                requests::close,
                agent.watchBounds(baselines.calledMethods(), () -> atBound(this::begin), () -> atBound(this::end)),
                agent.watchCalls(
                        world.members().stream()
                                .flatMap(member -> member.traffic().readingHandles().stream())
                                .collect(Collectors.toSet()),
                        (method, objects) -> objects.stream()
                                .filter(String.class::isInstance)
                                .forEach(text -> reads.throughHandle((String) text))),
                moments.listen(reads),
                CoarseClock.ofSearch(rest::quiet, rest::quiet)::close,
                progress::close,
                log::close));
    }

    /** The application, or another overload, can call a hooked method too. */
    private void atBound(Consumer<CallOfTest> action) {
        if (Thread.currentThread().equals(test) && calls.size() < MOST_CALLS && lookCount < MOST_LOOKS) {
            try {
                CallOfTest.in(LoadedAgent.stackOfHookedMethod(), code)
                        .filter(call -> call.depth() == 0 && !call.isJob())
                        .ifPresent(action);
            } catch (EngineException interrupted) {
                // The thread is still interrupted, so the test ends.
                lookCount = MOST_LOOKS;
            }
        }
    }

    private void begin(CallOfTest call) {
        awaitRest();
        requests.forget();
    }

    private void end(CallOfTest call) {
        lookCount++;
        State before = state;
        long writesAtReturn = progress.writeCount();
        awaitRest();
        if (!state.equals(before)) {
            calls.add(new TestCalls.Call(requests.first().orElse(call.name()), before, state));
            hasLaterWork |= progress.writeCount() > writesAtReturn;
            reads.afterWritingCall();
        }
    }

    /** A message that the test or the call has just sent can still be on its way. */
    private void awaitRest() {
        rest.await(Rest.BRIEF);
        if (progress.count() != progressAtRest) {
            rest.await(restTime);
            progressAtRest = progress.count();
        }
        state = StateReader.read(world, log).sharingWith(state);
        reads.atRest();
    }

    TestCalls record() {
        return new TestCalls(List.copyOf(calls), reads.names(), hasLaterWork, reads.hasTestWritten());
    }

    @Override
    public void close() {
        closings.forEach(Runnable::run);
    }
}

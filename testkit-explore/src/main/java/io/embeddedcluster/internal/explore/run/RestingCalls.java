package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.record.AnsweredCall;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.StateReader;
import io.embeddedcluster.internal.explore.record.StepLog;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.record.TestReads;
import io.embeddedcluster.internal.explore.run.call.CallsToApplication;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds a test before and after each of its calls, until the application rests, and reads the state then.
 *
 * <p>Threading: the thread of the test, in the middle of a call.
 */
final class RestingCalls implements CallsToApplication.Listener, AutoCloseable {

    // Reference exploration#calls-that-the-testkit-cannot-judge: The testkit judges at most the first 100 calls, and
    // stops earlier when eight calls have changed data. If a loop repeats a call, all rounds count as one of these
    // eight, provided that the call finishes all its work before it returns.
    /** Each long rest costs processor time. */
    static final int MOST_RESTING_CALLS = 8;

    /** Each call costs a reading of the state. */
    private static final int MOST_CALLS = 100;

    private final JoinedWorld world;
    private final Duration restTime;
    private final StepLog log;
    private final Progress progress;
    private final Rest rest;
    private final TestReads reads;
    private final WebRequests requests;
    private final List<Runnable> closings = new ArrayList<>();
    private final List<TestCalls.Call> calls = new ArrayList<>();
    /** A call at these places has done all its work before it returned. So the further rounds of a loop need only a brief rest. */
    private final Set<String> promptPlaces = new HashSet<>();

    private State state = new State(Map.of(), false);
    private long progressAtRest = -1;
    private int restingCallCount;
    private boolean hasLaterWork;
    private boolean isComplete = true;

    RestingCalls(JoinedWorld world, TestCode code, Baselines baselines, Duration restTime) {
        this.world = world;
        this.restTime = restTime;
        Moments moments = world.moments();
        log = StepLog.begin(moments);
        progress = Progress.begin(moments, baselines.progressRule());
        rest = new Rest(moments, List.of(), progress);
        reads = TestReads.begin(moments, baselines.usual()::isBackground);
        LoadedAgent agent = LoadedAgent.ofWorker().orElseThrow();
        requests = new WebRequests(agent, code);
        closings.addAll(List.of(
                requests::close,
                CallsToApplication.watch(agent, baselines.calledMethods(), code, Optional.of(this))::close,
                reads::close,
                CoarseClock.ofSearch(rest::quiet, rest::quiet)::close,
                progress::close,
                log::close));
    }

    @Override
    public void begins() {
        isComplete &= calls.size() < MOST_CALLS && restingCallCount < MOST_RESTING_CALLS;
        if (isComplete) {
            awaitRest();
            requests.forget();
        }
    }

    @Override
    public boolean ends(CallOfTest call, AnsweredCall answered) {
        if (isComplete) {
            add(call, answered);
        }
        return false;
    }

    private void add(CallOfTest call, AnsweredCall answered) {
        State before = state;
        long writesAtReturn = progress.writeCount();
        boolean isPrompt = promptPlaces.contains(call.place());
        if (isPrompt) {
            progressAtRest = progress.count();
        }
        awaitRest();
        calls.add(new TestCalls.Call(
                answered.id(), requests.first().orElse(call.name()), call.isJob(), answered.answer(), before, state));
        if (calls.getLast().changesData()) {
            restingCallCount += isPrompt ? 0 : 1;
            if (progress.writeCount() > writesAtReturn) {
                hasLaterWork = true;
            } else {
                promptPlaces.add(call.place());
            }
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
        State now = StateReader.read(world, log);
        state = now.equals(state) ? state : now.sharingWith(state);
        reads.atRest();
    }

    TestCalls record() {
        return new TestCalls(List.copyOf(calls), isComplete, reads.names(), hasLaterWork, reads.hasTestWritten());
    }

    @Override
    public void close() {
        closings.forEach(Runnable::run);
    }
}

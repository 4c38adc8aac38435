package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.CallId;
import io.embeddedcluster.internal.explore.record.FailureRecord;
import io.embeddedcluster.internal.explore.record.RunRecord;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.TestCalls;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The calls that a test has made until it failed. They follow the same course as without faults.
 *
 * @param samples of the runs without faults
 * @param all oldest first
 * @param statesBeforeNext of the samples, before the first call that changes data and that this run has not made; empty without such a call
 */
record MadeCalls(List<TestCalls> samples, List<MadeCall> all, Optional<List<State>> statesBeforeNext) {

    // Reference exploration#calls-that-the-testkit-cannot-judge: The testkit judges no call if the test itself changes
    // the data after its last call, for example with a cleanup in a `finally` block. So clean up in `@AfterEach`.
    /** {@return empty if the calls are not known, or if the test has left its usual course} */
    static Optional<MadeCalls> of(RunRecord run, FailureRecord failure) {
        List<TestCalls> samples = run.usual().calls();
        if (samples == null || failure.calls() == null || samples.stream().anyMatch(TestCalls::hasCleanup)) {
            return Optional.empty();
        }
        List<MadeCall> all = failure.calls().stream()
                .map(call -> new MadeCall(
                        call,
                        TestCalls.inEach(samples, call.id()),
                        run.fired().stream().anyMatch(call::hasMet)))
                .toList();
        List<CallId> made = all.stream()
                .filter(MadeCall::changesData)
                .map(call -> call.own().id())
                .toList();
        List<CallId> due = samples.getFirst().calls().stream()
                .map(TestCalls.Call::id)
                .filter(id -> TestCalls.Call.allChangeData(TestCalls.inEach(samples, id)))
                .toList();
        boolean isComplete = samples.stream().allMatch(TestCalls::isComplete);
        boolean isKnown =
                isComplete || all.stream().noneMatch(call -> call.usual().isEmpty());
        if (!isKnown || !due.subList(0, made.size()).equals(made)) {
            return Optional.empty();
        }
        Optional<List<State>> next = due.stream()
                .skip(made.size())
                .findFirst()
                .map(id -> TestCalls.inEach(samples, id).stream()
                        .map(TestCalls.Call::before)
                        .toList())
                .or(() -> isComplete
                        ? Optional.empty()
                        : Optional.of(samples.stream()
                                .map(sample -> sample.calls().getLast().after())
                                .toList()));
        return Optional.of(new MadeCalls(samples, all, next));
    }

    /** {@return the calls that change data} */
    List<MadeCall> writing() {
        return all.stream().filter(MadeCall::changesData).toList();
    }

    /** {@return whether the test has itself repeated a failed call} Its failure then says more than this call. */
    boolean hasRepeatedFailure() {
        Set<String> withFurtherCalls = all.stream()
                .filter(call -> call.usual().isEmpty())
                .map(call -> call.own().id().place())
                .collect(Collectors.toSet());
        return all.stream()
                .anyMatch(call -> call.hasFailed()
                        && withFurtherCalls.contains(call.own().id().place()));
    }

    /** {@return whether the application writes after a call has returned} */
    boolean hasLaterWork() {
        return samples.stream().anyMatch(TestCalls::hasLaterWork);
    }
}

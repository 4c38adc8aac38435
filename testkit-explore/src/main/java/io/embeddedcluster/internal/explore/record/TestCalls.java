package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.util.List;
import java.util.Set;

/**
 * The calls of a test to its application, in one run without faults.
 *
 * @param calls oldest first
 * @param isComplete false if the test has made further calls
 * @param reads as in {@link TestReads#names}
 * @param hasLaterWork whether the application has written something after a call had returned
 * @param hasCleanup whether the test itself has written something after its last call that changes data
 */
public record TestCalls(
        List<Call> calls, boolean isComplete, Set<String> reads, boolean hasLaterWork, boolean hasCleanup)
        implements Serializable {

    /**
     * One call, with the states at rest on both sides.
     *
     * @param name as a report has it
     * @param isJob whether the call has no arguments, so that the next call can do the rest of its work
     */
    public record Call(CallId id, String name, boolean isJob, Answer answer, State before, State after)
            implements Serializable {

        /** {@return whether the call does more than read} */
        public boolean changesData() {
            return !before.equals(after);
        }

        /** {@return whether some samples of one call exist, and all of them change data} */
        public static boolean allChangeData(List<Call> samples) {
            return !samples.isEmpty() && samples.stream().allMatch(Call::changesData);
        }
    }

    /** {@return one call in each of some runs; empty if one of them has not made it} */
    public static List<Call> inEach(List<TestCalls> runs, CallId id) {
        List<Call> samples = runs.stream()
                .flatMap(run ->
                        run.calls.stream().filter(call -> call.id().equals(id)).limit(1))
                .toList();
        return samples.size() == runs.size() ? samples : List.of();
    }
}

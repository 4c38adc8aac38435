package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;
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
    }

    /** {@return one call; empty if this run has not made it} */
    public Optional<Call> call(CallId id) {
        return calls.stream().filter(call -> call.id().equals(id)).findFirst();
    }
}

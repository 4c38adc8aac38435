package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.util.List;

/** One call of the test to its application that has ended. Its times are times of {@link System#nanoTime}. */
public record AnsweredCall(CallId id, Answer answer, long beginNanos, long endNanos) implements Serializable {

    /** {@return whether a fault has come during this call, or has still lasted} */
    public boolean hasMet(FaultRecord fault) {
        Long recoveredNanos = fault.recoveredNanos();
        return fault.requireHit().nanos() - endNanos <= 0
                && (recoveredNanos == null || recoveredNanos - beginNanos >= 0);
    }

    /** Compares the answer with the answers of the same call without faults, which can be unknown. */
    public Answer.Comparison comparedWith(List<TestCalls.Call> usual) {
        if (usual.isEmpty()) {
            return answer.kind() == Answer.Kind.ERROR ? Answer.Comparison.ERROR : Answer.Comparison.UNKNOWN;
        }
        return answer.comparedWith(usual.stream().map(TestCalls.Call::answer).toList());
    }
}

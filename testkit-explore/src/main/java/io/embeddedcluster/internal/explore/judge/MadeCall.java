package io.embeddedcluster.internal.explore.judge;

import io.embeddedcluster.internal.explore.record.Answer;
import io.embeddedcluster.internal.explore.record.AnsweredCall;
import io.embeddedcluster.internal.explore.record.State;
import io.embeddedcluster.internal.explore.record.TestCalls;
import java.util.List;

/**
 * One call of a failed run, beside the same call without faults.
 *
 * @param usual in each run without faults; empty if one of these runs has not made the call
 * @param hasMetFault whether a fault has come during the call, or has still lasted
 */
record MadeCall(AnsweredCall own, List<TestCalls.Call> usual, boolean hasMetFault) {

    Answer.Comparison answer() {
        return own.comparedWith(usual);
    }

    boolean changesData() {
        return TestCalls.Call.allChangeData(usual);
    }

    /** {@return whether the call has reported an error, or has said no} */
    boolean hasFailed() {
        return answer() == Answer.Comparison.ERROR || answer() == Answer.Comparison.REFUSAL;
    }

    String name() {
        return usual.getFirst().name();
    }

    boolean isJob() {
        return usual.getFirst().isJob();
    }

    List<State> befores() {
        return usual.stream().map(TestCalls.Call::before).toList();
    }

    List<State> afters() {
        return usual.stream().map(TestCalls.Call::after).toList();
    }
}

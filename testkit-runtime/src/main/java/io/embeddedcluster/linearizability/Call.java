package io.embeddedcluster.linearizability;

import io.embeddedcluster.history.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * One recorded call. A moment is the number of a beginning or an end among all beginnings and ends, so it needs no clock.
 *
 * @param key the part of the object that the call uses, or {@link #NO_KEY}
 * @param end {@link #NEVER} if the outcome is unknown
 * @param result {@link #NO_RESULT} if the call has none, or has not returned
 */
record Call(
        Object key,
        Object operation,
        String thread,
        int begin,
        int end,
        Outcome outcome,
        @Nullable Object result) {

    static final Object NO_KEY = new Object();
    static final Object NO_RESULT = new Object();
    static final int NEVER = Integer.MAX_VALUE;

    Call ended(int moment, Outcome known, @Nullable Object returned) {
        return new Call(key, operation, thread, begin, moment, known, returned);
    }

    boolean hasReturned() {
        return outcome == Outcome.OK;
    }

    boolean hasResult() {
        return !NO_RESULT.equals(result);
    }
}

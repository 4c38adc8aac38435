package io.embeddedcluster.internal.judge.operation;

import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.kafka.model.ErrorCode;

/**
 * When a request came, and how it was answered. No two requests or answers of a history have the same time.
 *
 * @param endMicros when the answer left the broker; {@link #NO_ANSWER} if it did not
 * @param error the error in the answer
 */
public record Call(Sender sender, long beginMicros, long endMicros, ErrorCode error) {

    /** The client has got no answer so far. */
    public static final long NO_ANSWER = -1;

    /** {@return a request that has no answer yet} */
    public static Call begun(Sender sender, long beginMicros) {
        return new Call(sender, beginMicros, NO_ANSWER, ErrorCode.NONE);
    }

    /** {@return this request with its answer} */
    public Call answered(long micros, short errorCode) {
        return new Call(sender, beginMicros, micros, ErrorCode.of(errorCode));
    }

    /** {@return the client id} */
    public String client() {
        return sender.client();
    }

    /** {@return whether an answer has left the broker; the network may still have lost it} */
    public boolean isAnswered() {
        return endMicros != NO_ANSWER;
    }

    /** {@return whether the answer had no error} */
    public boolean isOk() {
        return isAnswered() && error == ErrorCode.NONE;
    }

    /** {@return the time of the answer, or else of the request} */
    public long lastMicros() {
        return Math.max(beginMicros, endMicros);
    }

    /** {@return what the answer shows} A broker may answer with an error that invites a retry although the request takes effect. */
    public Outcome outcome() {
        if (isOk()) {
            return Outcome.OK;
        }
        return !isAnswered() || error.isRetriable() || error == ErrorCode.UNKNOWN_SERVER_ERROR
                ? Outcome.INFO
                : Outcome.FAIL;
    }

    Operation view(String function, Object subject, String detail) {
        return new Operation(
                client(),
                sender.node(),
                function,
                subject.toString(),
                error == ErrorCode.NONE ? detail : "error=" + error + " " + detail,
                outcome(),
                beginMicros,
                lastMicros());
    }
}

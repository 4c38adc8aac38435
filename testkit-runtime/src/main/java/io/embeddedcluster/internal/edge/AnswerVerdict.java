package io.embeddedcluster.internal.edge;

/**
 * What happens to the response to a request that was served. The effects of the request remain.
 */
public sealed interface AnswerVerdict extends Verdict
        permits Verdict.Pass,
                Verdict.Delay,
                Verdict.Hold,
                Verdict.Drop,
                Verdict.AnswerWithError,
                Verdict.Reset,
                Verdict.LateReset,
                Verdict.Close {

    /** Sends the response unchanged. */
    AnswerVerdict PASS = new Verdict.Pass();
}

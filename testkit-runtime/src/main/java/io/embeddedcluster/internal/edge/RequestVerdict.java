package io.embeddedcluster.internal.edge;

/**
 * What happens to a request before its handler runs.
 */
public sealed interface RequestVerdict extends Verdict
        permits Verdict.Pass,
                Verdict.Delay,
                Verdict.Hold,
                Verdict.HoldCommit,
                Verdict.Throttle,
                Verdict.Drop,
                Verdict.DeliverTwice,
                Verdict.AnswerWithError,
                Verdict.RefusePart,
                Verdict.Reset,
                Verdict.LateReset,
                Verdict.Close {

    /** Serves the request normally. */
    RequestVerdict PASS = new Verdict.Pass();
}

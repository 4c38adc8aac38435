package io.embeddedcluster.internal.effect;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.world.ClusterStateException;
import java.util.List;

/** A check has compared nothing, so its success would prove nothing. */
public final class NothingComparedException extends ClusterStateException {

    private static final long serialVersionUID = 1;

    /** @param reason the end of a sentence, with what the check expects */
    public NothingComparedException(String reason) {
        super("the check has compared nothing, because " + reason);
    }

    /**
     * Returns the result of a check that has compared something, or has found an anomaly.
     *
     * @param reason as for the constructor
     * @throws NothingComparedException otherwise
     */
    public static CheckResult unless(boolean hasCompared, CheckResult result, String reason) {
        if (!hasCompared && result.isValid()) {
            throw new NothingComparedException(reason);
        }
        return result;
    }

    /** {@return this as a valid result, for a caller that does not need a comparison} */
    public CheckResult asResult() {
        return new CheckResult(List.of(), String.valueOf(getMessage()));
    }
}

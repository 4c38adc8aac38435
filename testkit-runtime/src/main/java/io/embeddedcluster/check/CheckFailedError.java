package io.embeddedcluster.check;

import io.embeddedcluster.internal.text.Shown;

/** Reports a broken promise. The first line of the message is the anomaly. The events that led to it follow. */
public final class CheckFailedError extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final transient CheckResult result;

    /**
     * Creates an error for a result with anomalies.
     *
     * @param story the message
     */
    public CheckFailedError(CheckResult result, String story) {
        super(Shown.text(story));
        this.result = result;
    }

    /** {@return what the check found} */
    public CheckResult result() {
        return result;
    }
}

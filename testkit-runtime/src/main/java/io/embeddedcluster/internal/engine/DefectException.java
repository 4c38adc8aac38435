package io.embeddedcluster.internal.engine;

import io.embeddedcluster.internal.text.Shown;

/** A node, or another thread of the testkit, has thrown an exception. The application is not to blame, and the test must fail. */
public final class DefectException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** The name of the anomaly with which a check reports such an exception. */
    public static final String ANOMALY = "defect";

    /** Makes the exception. */
    public DefectException(String message, Throwable first) {
        super(Shown.text(message), first);
    }
}

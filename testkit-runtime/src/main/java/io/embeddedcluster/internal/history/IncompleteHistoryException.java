package io.embeddedcluster.internal.history;

import io.embeddedcluster.history.Finding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Some operations of a history are lost, or do not fit into the heap. */
public final class IncompleteHistoryException extends IllegalStateException {

    /** Ends a message about a history that is too large. */
    public static final String REMEDY =
            " (expected: a larger -Xmx, or history().clear() after each check of a long test)";

    private static final long serialVersionUID = 1L;

    IncompleteHistoryException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** {@return the finding that says why a check has no result} */
    public static Finding finding(String reason, long nowMicros) {
        return new Finding(
                "incomplete-history", Finding.Status.UNKNOWN, reason, "", "", nowMicros, nowMicros, List.of());
    }
}

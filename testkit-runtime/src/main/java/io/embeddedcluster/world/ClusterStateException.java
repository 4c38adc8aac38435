package io.embeddedcluster.world;

import io.embeddedcluster.internal.text.Shown;

/** A cluster of any system is not in the state that the test needs, for example at the end of a wait. The message says what is wrong. */
public class ClusterStateException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public ClusterStateException(String message) {
        super(Shown.text(message));
    }

    /** Creates an exception with a message and a cause. */
    public ClusterStateException(String message, Throwable cause) {
        super(Shown.text(message), cause);
    }
}

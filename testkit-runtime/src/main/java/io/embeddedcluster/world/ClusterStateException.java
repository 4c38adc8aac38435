package io.embeddedcluster.world;

/** A cluster of any system is not in the state that the test needs, for example at the end of a wait. The message says what is wrong. */
public class ClusterStateException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public ClusterStateException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public ClusterStateException(String message, Throwable cause) {
        super(message, cause);
    }
}

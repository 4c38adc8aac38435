package io.embeddedcluster;

import io.embeddedcluster.world.ClusterStateException;

/** The cluster is not in the state that the test needs. The message says what is wrong, and shows the state of the cluster. */
public class TestkitException extends ClusterStateException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public TestkitException(String message) {
        super(message);
    }

    /** Creates an exception with a message and a cause. */
    public TestkitException(String message, Throwable cause) {
        super(message, cause);
    }
}

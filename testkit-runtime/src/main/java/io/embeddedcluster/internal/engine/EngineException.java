package io.embeddedcluster.internal.engine;

import io.embeddedcluster.world.ClusterStateException;

/**
 * An engine could not do what a correct call asked for. For example, it took too long, a port is taken, no node answers, or the thread was
 * interrupted. The message gives the reason.
 */
public final class EngineException extends ClusterStateException {

    private static final long serialVersionUID = 1L;

    /** Makes an exception that says what the engine could not do. */
    public EngineException(String message) {
        super(message);
    }

    /** Makes an exception that says what the engine could not do, with the cause. */
    public EngineException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.embeddedcluster.internal.engine;

/** The cause of the exception with which a wait of a test ends if its condition has not become true. */
public final class DeadlineException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Makes the cause, which has no stack trace of its own. */
    public DeadlineException() {
        super("the deadline of the wait has passed", null, false, false);
    }
}

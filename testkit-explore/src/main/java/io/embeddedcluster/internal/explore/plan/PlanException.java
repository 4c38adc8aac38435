package io.embeddedcluster.internal.explore.plan;

/** An exploration cannot begin its cases. The message says what to change. */
public final class PlanException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final boolean needsMending;

    private PlanException(String message, boolean needsMending) {
        super(message);
        this.needsMending = needsMending;
    }

    /** {@return the exception for a test that the user can make fit} */
    public static PlanException toMend(String message) {
        return new PlanException(message, true);
    }

    static PlanException nothingToDisturb() {
        return new PlanException(
                "the test has no moment for a fault (expected: an application that sends requests to a cluster or a link while the test method runs)",
                false);
    }

    /** {@return false if the test only has nothing to disturb} */
    public boolean needsMending() {
        return needsMending;
    }
}

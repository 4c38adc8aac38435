package io.embeddedcluster.internal.explore.plan;

/** The runs without faults have passed, but give no cases that suit the settings. The message says what to change. */
public final class PlanException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** Makes the exception. */
    public PlanException(String message) {
        super(message);
    }
}

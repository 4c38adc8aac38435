package io.embeddedcluster.internal.explore.run;

/** Ends a run that has not passed, but does not fail the exploration. The message gives the reason. */
public final class Dismissal extends Exception {

    private static final long serialVersionUID = 1L;

    /** Makes the exception. */
    public Dismissal(String reason) {
        super(reason, null, true, false);
    }
}

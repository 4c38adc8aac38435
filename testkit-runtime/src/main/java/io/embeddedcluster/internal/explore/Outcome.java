package io.embeddedcluster.internal.explore;

import java.io.Serializable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a run has ended. It is immutable, and a worker sends it to the test's JVM. */
public final class Outcome implements Serializable {

    private static final long serialVersionUID = 1L;

    /** What the place of a run has added to its result. */
    enum Incident {
        NONE,
        /** The test has failed outside of its method, for example in its setup, or because a node has thrown an exception. */
        FAILED_OUTSIDE,
        /** The worker has ended or hangs. */
        LOST
    }

    private final Result result;
    private final String text;
    private String symptom = "";
    private Incident incident = Incident.NONE;
    private @Nullable Baseline baseline;
    private byte[] page = {};
    private boolean isReported;
    private @Nullable AssertionError report;

    private Outcome(Result result, String text) {
        this.result = result;
        this.text = text;
    }

    /** @param text the first line of the failure, or empty */
    static Outcome of(Result result, String text) {
        return new Outcome(result, text);
    }

    /** @param symptom what all equal failures have in common */
    static Outcome found(String text, String symptom, boolean isReported) {
        Outcome found = new Outcome(Result.FOUND, text);
        found.isReported = isReported;
        found.symptom = symptom;
        return found;
    }

    /** @param page of the run; can be empty */
    static Outcome passed(Baseline baseline, byte[] page) {
        Outcome passed = new Outcome(Result.PASSED, "");
        passed.baseline = baseline;
        passed.page = page;
        return passed;
    }

    /** {@return the outcome of a run in a worker whose test has failed outside of its method, or has not run} */
    public static Outcome failedOutside(String reason) {
        return after(Incident.FAILED_OUTSIDE, reason);
    }

    /** {@return the outcome of a run whose worker has ended or hangs} */
    public static Outcome lost(String reason) {
        return after(Incident.LOST, reason);
    }

    private static Outcome after(Incident incident, String reason) {
        Outcome unknown = new Outcome(Result.UNKNOWN, reason);
        unknown.incident = incident;
        return unknown;
    }

    /** {@return this find with the failure that the user must see, because its worker cannot show it} */
    public Outcome withReport(AssertionError failure) {
        Outcome found = found(text, symptom, true);
        found.report = failure;
        return found;
    }

    /** {@return the result; {@link Result#NOT_TRIED} if the test method has not begun} */
    public Result result() {
        return result;
    }

    /** {@return the first line of the failure, or an empty text} */
    public String text() {
        return text;
    }

    /** {@return whether the test method has begun} */
    public boolean hasBegun() {
        return result != Result.NOT_TRIED;
    }

    /** {@return whether the run has ended with the report of a find} */
    public boolean isReported() {
        return isReported;
    }

    /** {@return whether the JVM of this run can execute another run} A failure without a fault can come from what earlier runs have left there. */
    public boolean leavesWorkerUsable(Run run) {
        return incident == Incident.NONE && (run.hasFaults() || baseline != null);
    }

    String symptom() {
        return symptom;
    }

    Incident incident() {
        return incident;
    }

    Optional<Baseline> baseline() {
        return Optional.ofNullable(baseline);
    }

    byte[] page() {
        return page;
    }

    /** {@return the failure that the user must see, if a worker has made it} */
    public Optional<AssertionError> report() {
        return Optional.ofNullable(report);
    }
}

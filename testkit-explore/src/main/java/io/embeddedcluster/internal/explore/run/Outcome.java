package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.explore.judge.Judge;
import io.embeddedcluster.internal.explore.judge.Judgment;
import io.embeddedcluster.internal.explore.judge.Unjudged;
import io.embeddedcluster.internal.explore.plan.Baseline;
import io.embeddedcluster.internal.explore.record.TestCalls;
import io.embeddedcluster.internal.explore.run.hold.Hold;
import io.embeddedcluster.internal.explore.run.store.ForeignStore;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.report.Picture;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a run has ended. It is immutable, and a worker sends it to the test's JVM. */
public final class Outcome implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final int MOST_CHARS_IN_BRACKETS = 200;

    /** The kinds of ends. */
    public enum Kind {
        NOT_BEGUN,
        PASSED,
        FAILED,
        /** The run has failed with a find, which the settings make a warning. */
        WARNED,
        /** The run has ended with the report of a find. */
        REPORTED,
        /** The test has failed outside of its method, for example in its setup, or because a node has thrown an exception. */
        FAILED_OUTSIDE,
        /** The setup of the test has failed after a fault. */
        START_FAILED,
        /** The worker has ended or hangs. */
        LOST
    }

    /** The outcome of a run that has not taken place. */
    public static final Outcome NOT_BEGUN = of(Kind.NOT_BEGUN, "");

    /** The outcome of a run whose setup has failed after a fault. */
    static final Outcome START_FAILED = of(Kind.START_FAILED, "");

    private final Kind kind;
    private final String text;

    /** A {@link Baseline}, a {@link Hold}, {@link TestCalls} or a {@link RunReport}, if the run has a result. */
    private final @Nullable Serializable result;

    private final Picture page;
    private final @Nullable AssertionError report;

    private final SeenStores stores;
    private final boolean hasCleanupFailed;

    @SuppressWarnings("serial") // the lists of the JDK are serializable
    private final List<String> remarks;

    private Outcome(
            Kind kind,
            String text,
            @Nullable Serializable result,
            Picture page,
            @Nullable AssertionError report,
            SeenStores stores,
            boolean hasCleanupFailed,
            List<String> remarks) {
        this.kind = kind;
        this.text = text;
        this.result = result;
        this.page = page;
        this.report = report;
        this.stores = stores;
        this.hasCleanupFailed = hasCleanupFailed;
        this.remarks = remarks;
    }

    private static Outcome of(Kind kind, String text) {
        return of(kind, text, null);
    }

    private static Outcome of(Kind kind, String text, @Nullable Serializable result) {
        return new Outcome(kind, text, result, Picture.NONE, null, SeenStores.UNKNOWN, false, List.of());
    }

    static Outcome withoutResult(String text) {
        return of(Kind.FAILED, text);
    }

    /** @param text of the failure, or empty */
    static Outcome withFaults(RunReport runReport, String text) {
        return of(runReport.evidence().hasPassed() ? Kind.PASSED : Kind.FAILED, text, runReport);
    }

    /**
     * Returns the outcome of a run without faults.
     *
     * @param result null for a run that only has to pass
     * @param page of the run; can be {@link Picture#NONE}
     */
    static Outcome passed(@Nullable Serializable result, Picture page) {
        return of(Kind.PASSED, "", result).with(page);
    }

    /** {@return the outcome of a run in a worker whose test has failed outside of its method, or has not run} */
    public static Outcome failedOutside(String reason) {
        return of(Kind.FAILED_OUTSIDE, reason);
    }

    /** {@return the outcome of a run whose worker has ended or hangs} */
    public static Outcome lost(String reason) {
        return of(Kind.LOST, reason);
    }

    Outcome with(Picture picture) {
        return new Outcome(kind, text, result, picture, report, stores, hasCleanupFailed, remarks);
    }

    /** {@return this outcome with further stores that the run has used} */
    public Outcome with(SeenStores more) {
        return new Outcome(kind, text, result, page, report, stores.plus(more), hasCleanupFailed, remarks);
    }

    /** {@return this outcome for a run whose test has failed after its method} */
    public Outcome withFailedCleanup() {
        return new Outcome(kind, text, result, page, report, stores, true, remarks);
    }

    Outcome withRemarks(List<String> sentences) {
        return new Outcome(kind, text, result, page, report, stores, hasCleanupFailed, sentences);
    }

    Outcome asReported(boolean failsTest) {
        return new Outcome(
                failsTest ? Kind.REPORTED : Kind.WARNED, text, result, page, null, stores, hasCleanupFailed, remarks);
    }

    /** {@return this outcome with a failure that the user must see, because its worker cannot show it} */
    public Outcome withReport(AssertionError failure) {
        return new Outcome(kind, text, result, page, failure, stores, hasCleanupFailed, remarks);
    }

    /** {@return the kind of the end} */
    public Kind kind() {
        return kind;
    }

    /** {@return the first line of the failure, the whole report of a find, or an empty text} */
    public String text() {
        return text;
    }

    /** {@return the beginning of the text in brackets, after a space} */
    public String inBrackets() {
        return " (" + (text.length() > MOST_CHARS_IN_BRACKETS ? text.substring(0, MOST_CHARS_IN_BRACKETS) + "…" : text)
                + ")";
    }

    /** {@return whether the test method has begun} */
    public boolean hasBegun() {
        return kind != Kind.NOT_BEGUN;
    }

    /** {@return whether the setup of the test has failed after a fault} */
    public boolean hasStartFailed() {
        return kind == Kind.START_FAILED;
    }

    /** {@return whether the test and the checks have passed} */
    public boolean hasPassed() {
        return kind == Kind.PASSED;
    }

    /** {@return whether the run has ended with the report of a find} */
    public boolean isReported() {
        return kind == Kind.REPORTED;
    }

    /** {@return whether the JVM of this run can execute another run} A failure without a fault can come from what earlier runs have left there. */
    public boolean leavesWorkerUsable(Run run) {
        return !stores.have(ForeignStore.Kind.FORBIDDEN)
                && (run.hasFaults() ? kind != Kind.FAILED_OUTSIDE && kind != Kind.LOST : hasPassed());
    }

    /** {@return how a run has ended that has thrown nothing, in words} An instance can still have failed afterwards. */
    public String wordsOfPassedRun() {
        if (!hasPassed()) {
            return Unjudged.UNKNOWN.words() + ": " + text;
        }
        return runReport()
                .map(seen -> Judge.of(seen.evidence(), false))
                .orElse(Judgment.PASSED)
                .words();
    }

    Optional<Hold> hold() {
        return result instanceof Hold hold ? Optional.of(hold) : Optional.empty();
    }

    Optional<TestCalls> calls() {
        return result instanceof TestCalls calls ? Optional.of(calls) : Optional.empty();
    }

    /** {@return the result of a run without faults} */
    public Optional<Baseline> baseline() {
        return result instanceof Baseline baseline ? Optional.of(baseline) : Optional.empty();
    }

    /** {@return the result of a run with faults} */
    public Optional<RunReport> runReport() {
        return result instanceof RunReport runReport ? Optional.of(runReport) : Optional.empty();
    }

    /** {@return the stores that the run has used} */
    public SeenStores stores() {
        return stores;
    }

    /** {@return sentences about the modules whose side is not certain, and about the servers that differ from the set-up of the test} */
    public List<String> remarks() {
        return remarks;
    }

    /** {@return whether the cleanup of the test has failed, or may not have run} */
    boolean mayHaveLeftData() {
        return hasCleanupFailed || kind == Kind.LOST || kind == Kind.FAILED_OUTSIDE;
    }

    /** {@return the picture of the run} */
    public Picture page() {
        return page;
    }

    /** {@return the failure that the user must see, if a worker has made it} */
    public Optional<AssertionError> report() {
        return Optional.ofNullable(report);
    }
}

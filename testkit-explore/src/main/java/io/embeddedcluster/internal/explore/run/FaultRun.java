package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.rest.Rest;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Execution;

/** A run with the faults of one case. If it fails, it ends with a {@link Dismissal}, unless it shows a find. */
public final class FaultRun extends Run {
    private static final long serialVersionUID = 1L;

    /** The testkit interrupts a test that has no deadline of its own after this time, and twice the time of a run without faults. */
    private static final Duration LONGEST_TEST = Duration.ofMinutes(5);

    private final Case planned;
    private final Baselines baselines;
    private final Purpose purpose;
    private final @Nullable FindToReport find;
    private boolean picturesPass;
    private boolean keepsRecord;

    private boolean isInKeptContext;
    private transient @Nullable Early early;

    /** The faults of a case that begins before the test method. */
    record Early(SetUpPlace place, ArmedFaults faults) {}

    private FaultRun(Case planned, Baselines baselines, Purpose purpose, @Nullable FindToReport find) {
        super(planned.words() + purpose.endOfName());
        this.planned = planned;
        this.baselines = baselines;
        this.purpose = purpose;
        this.find = find;
    }

    /**
     * Returns the first run of a case.
     *
     * @param picturesPass whether the run makes its picture also if it passes
     * @param keepsRecord whether the report has the whole record
     */
    public static FaultRun first(Case planned, Baselines baselines, boolean picturesPass, boolean keepsRecord) {
        FaultRun run = new FaultRun(planned, baselines, Purpose.SEARCH, null);
        run.picturesPass = picturesPass;
        run.keepsRecord = keepsRecord;

        return run;
    }

    /** {@return whether this run may use a kept context, and leave its context to the next run} */
    public boolean mayShareContext() {
        return purpose == Purpose.SEARCH && !planned.isInSetUp();
    }

    /** {@return the same run for a kept context} Its ids differ from the ids of a new context, so it has its own baselines. */
    public FaultRun inKeptContext(Baselines kept) {
        FaultRun run = first(planned, kept, picturesPass, keepsRecord);
        run.isInKeptContext = true;
        return run;
    }

    /** {@return the faults} */
    public Case planned() {
        return planned;
    }

    /** {@return the runs without faults} */
    public Baselines baselines() {
        return baselines;
    }

    /** {@return a further run of a suspicious case} */
    public static FaultRun further(Case planned, Baselines baselines, Purpose purpose) {
        return new FaultRun(planned, baselines, purpose, null);
    }

    /** {@return the run that reports a find} */
    public static FaultRun reporting(Case planned, Baselines baselines, FindToReport find) {
        return new FaultRun(planned, baselines, Purpose.REPORT, find);
    }

    @Override
    public boolean hasFaults() {
        return true;
    }

    @Override
    public Picture withoutFaults() {
        return find == null ? Picture.NONE : find.withoutFaults();
    }

    Duration longestTest() {
        return LONGEST_TEST.plus(baselines.longestTime().multipliedBy(2));
    }

    @Override
    public Duration limit() {
        return longestTest().plus(Rest.FINAL);
    }

    @Override
    public void beginSetUp(SetUpPlace place, JoinedWorld world, RequestCallers callers) {
        if (planned.isInSetUp()) {
            early = new Early(place, ArmedFaults.arm(planned.prepareFaults(world.moments())));
        }
    }

    @Override
    public void endSetUp() {
        if (early != null && !outcome().hasBegun()) {
            if (!early.faults().fired().isEmpty()) {
                end(Outcome.START_FAILED);
            }
            try {
                early.faults().handles().forEach(Fault::close);
            } catch (IllegalStateException hasLostItsCluster) {
                // The failed start has closed the clusters, so nothing is left to undo.
            }
        }
    }

    @Override
    Execution prepare(Trial trial, RequestCallers callers) {
        return new FaultExecution(
                this, trial, callers, isInKeptContext ? trial.world().timeline().nowMicros() : 0);
    }

    Optional<Early> early() {
        return Optional.ofNullable(early);
    }

    Purpose purpose() {
        return purpose;
    }

    Optional<FindToReport> findToReport() {
        return Optional.ofNullable(find);
    }

    boolean isInKeptContext() {
        return isInKeptContext;
    }

    boolean keepsRecord() {
        return keepsRecord;
    }

    boolean wantsPicture() {
        return outcome().hasPassed() ? picturesPass : purpose.picturesFailure();
    }

    /** An application that a fault has hit can also fail while the test closes it. */
    @Override
    public Throwable afterFailedCleanup(Throwable failure) {
        if (outcome().hasPassed()) {
            end(Outcome.withoutResult(
                    failure instanceof InstanceFailure late
                            ? "an instance has failed after the test: " + late.story()
                            : "the test has failed while it cleaned up: " + firstLine(failure.toString())));
        }
        if (!(failure instanceof InstanceFailure)) {
            end(outcome().withFailedCleanup());
        }
        return new Dismissal("the end of a run with faults has failed: " + failure);
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}

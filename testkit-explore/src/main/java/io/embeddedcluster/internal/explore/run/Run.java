package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.application.InstanceFailure;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.explore.run.store.SeenStores;
import io.embeddedcluster.internal.explore.run.store.StoreWatch;
import io.embeddedcluster.internal.report.Picture;
import io.embeddedcluster.internal.world.JoinedWorld;
import java.io.Serializable;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of an exploration. A worker gets a copy of it. Threading: a {@link Runner} executes it on any thread. */
public abstract class Run implements Serializable {

    private static final long serialVersionUID = 1L;

    private final String name;
    private volatile Outcome outcome = Outcome.NOT_BEGUN;
    private volatile boolean isOver;
    private long beginNanos;
    private transient volatile @Nullable Execution execution;
    private transient volatile @Nullable RequestCallers callers;

    /** The part of a run that needs its world. */
    interface Execution {
        JoinedWorld world();

        /** The test method has returned or thrown. This method runs on the thread of the test, and does not wait. */
        void testHasEnded();

        /** As {@link Run#finish}. */
        void finish(Optional<Throwable> failure) throws Throwable;
    }

    Run(String name) {
        this.name = name;
    }

    /** {@return the faults of the run, in words} */
    public final String name() {
        return name;
    }

    /** Calls {@link #begin} and {@link #finish}. */
    public final void execute(Trial trial) throws Throwable {
        Optional<Throwable> failure = Optional.empty();
        try {
            begin(trial);
        } catch (Throwable thrown) {
            failure = Optional.of(thrown);
        }
        finish(failure);
    }

    /** Runs the test method, and throws what it throws. A timeout of the test can end this method, but not {@link #finish}. */
    public final void begin(Trial trial) throws Throwable {
        outcome = Outcome.withoutResult("");
        beginNanos = System.nanoTime();
        trial.whenWorldRuns(begun -> {
            callers = begun;
            trial.world().history().start();
            execution = prepare(trial, begun);
        });
        try {
            trial.proceed();
        } finally {
            Optional.ofNullable(execution).ifPresent(Execution::testHasEnded);
        }
    }

    /**
     * Observes what the test has left. Each exception but a {@link Dismissal} is a failure that the user must see.
     *
     * @param failure of the test method
     * @throws Dismissal if the run has failed, but the failure does not count
     */
    public final void finish(Optional<Throwable> failure) throws Throwable {
        Execution begun = execution;
        RequestCallers watched = callers;
        execution = null;
        callers = null;
        try (watched) {
            finish(begun, failure);
        }
    }

    private void finish(@Nullable Execution begun, Optional<Throwable> failure) throws Throwable {
        if (begun == null) {
            throw failure.orElseGet(() ->
                    new Dismissal("no cluster has run before the test method, and none has started on its thread"));
        }
        begun.world().moments().applications().forEach(application -> application.offerFailureAtClose(this::takes));
        begun.finish(failure);
    }

    private boolean takes(InstanceFailure late) {
        return !isOver && afterFailedCleanup(late) instanceof Dismissal;
    }

    /** Leaves all later failures of an application to the code that closes it. An application in a static field outlives this run. */
    public final void markOver() {
        isOver = true;
    }

    /** The clusters run, and the test method has not begun. */
    public void beginSetUp(SetUpPlace place, JoinedWorld world, RequestCallers ofSetUp) {}

    /** Ends what {@link #beginSetUp} has begun, also if the test method has never run. */
    public void endSetUp() {}

    abstract Execution prepare(Trial trial, RequestCallers callers);

    /**
     * Takes note that the test has failed while it cleaned up, or that an instance has failed after {@link #finish}.
     *
     * @return the exception with which the run must end instead
     */
    public abstract Throwable afterFailedCleanup(Throwable failure);

    /** {@return whether the run injects faults} */
    public abstract boolean hasFaults();

    /** Begins a watch if the exploration needs the stores of this run. The runner must add the result to the outcome. */
    public Supplier<SeenStores> watchStores(StoreWatch watch) {
        return StoreWatch.NONE.begin();
    }

    /** {@return the run with which the page of a failure compares this run} */
    public Picture withoutFaults() {
        return Picture.NONE;
    }

    /**
     * {@return the real time after which the worker of this run counts as hanging} It includes the setup and the cleanup of the test. A run with faults
     * gets about seven minutes, and a slow test gets more. On the clock of a worker that skips time, the limit is five times as long.
     */
    public abstract Duration limit();

    /** {@return how the run has ended so far} */
    public final Outcome outcome() {
        return outcome;
    }

    final void end(Outcome how) {
        outcome = how;
    }

    /** {@return the time since the test method began, with the time that a worker has skipped} */
    final Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNanos);
    }
}

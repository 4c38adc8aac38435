package io.embeddedcluster.internal.explore;

import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** One run of an exploration. A worker gets a copy of it. Threading: a {@link Runner} executes it on any thread. */
public abstract class Run implements Serializable {

    private static final long serialVersionUID = 1L;

    private final String name;
    private volatile Outcome outcome = Outcome.of(Result.NOT_TRIED, "");
    private long beginNanos;
    private long beginRealMillis;

    Run(String name) {
        this.name = name;
    }

    /** {@return the faults of the run, in words} */
    public final String name() {
        return name;
    }

    /**
     * Runs and judges the test. Each exception but a {@link Dismissal} is a failure that the user must see.
     *
     * @throws Dismissal if the run has failed, but the failure does not count
     */
    public final void execute(Trial trial) throws Throwable {
        outcome = Outcome.of(Result.UNKNOWN, "");
        beginNanos = System.nanoTime();
        beginRealMillis = realMillis();
        trial.world().history().start();
        run(trial);
    }

    abstract void run(Trial trial) throws Throwable;

    /**
     * Takes note that the test has failed while it cleaned up.
     *
     * @return the exception with which the run must end instead
     */
    public abstract Throwable afterFailedCleanup(Throwable failure);

    /** {@return whether the run injects faults} */
    public abstract boolean hasFaults();

    /** {@return whether the run is to show a failure to the user, who then wants to see its output as it comes} */
    public boolean showsFind() {
        return false;
    }

    /** {@return the real time after which the worker of this run counts as hanging} */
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

    /** {@return the same without the skipped time} */
    final Duration realTime() {
        return Duration.ofMillis(realMillis() - beginRealMillis);
    }

    private static long realMillis() {
        return ManagementFactory.getRuntimeMXBean().getUptime();
    }
}

package io.embeddedcluster.internal.explore;

/** One run of an exploration. Threading: a {@link Runner} executes it on any thread. */
public abstract class Run {

    private final String name;
    private volatile boolean hasStarted;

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
        hasStarted = true;
        trial.world().history().start();
        run(trial);
    }

    abstract void run(Trial trial) throws Throwable;

    /**
     * Takes note that the test has failed while it cleaned up.
     *
     * @return the exception with which the run must end instead
     */
    public Throwable afterFailedCleanup(Throwable failure) {
        return failure;
    }

    /** {@return whether the run injects faults} */
    public abstract boolean hasFaults();

    /** {@return whether the moments of all faults have come, in a run that has passed} */
    public boolean isReached() {
        return true;
    }

    final boolean hasStarted() {
        return hasStarted;
    }
}

package io.embeddedcluster.internal.application;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The application that a framework runs for a test in the test's JVM, such as a Spring context. It has no ports of its own, and the test holds
 * its objects. So a kill keeps its memory, and only {@link #end} loses it.
 *
 * <p>Threading: any thread but an event loop.
 */
public abstract class HostedApplication {
    /** The property of an application context that aims a fault at its start. */
    public static final String FAULT_AT_START = "embeddedcluster.fault-at-start";

    /** A timeout can give a test method a thread of its own. */
    private static final InheritableThreadLocal<HostedApplication> OF_THREAD = new InheritableThreadLocal<>();

    /** {@return the application of the test that this thread executes} */
    public static Optional<HostedApplication> ofThisThread() {
        return Optional.ofNullable(OF_THREAD.get());
    }

    /** This thread begins a test of this application. */
    public final void enter() {
        OF_THREAD.set(this);
    }

    /** This thread has ended its test. */
    public static void leave() {
        OF_THREAD.remove();
    }

    /** {@return why {@link #kill} cannot stop this application} */
    public abstract Optional<String> obstacle();

    /** {@return whether the framework runs listeners for messages, and all of them come from the sources of the tests} */
    public abstract boolean hasOnlyListenersOfTest();

    /**
     * Ends the consumers in the middle of their work. No server must be reachable meanwhile.
     *
     * @param dropsUnsentRecords whether the producers lose the records that they have not delivered
     * @return a function that starts the consumers again
     */
    public abstract Runnable kill(boolean dropsUnsentRecords);

    /** {@return whether {@link #stop} has parts to stop, and stops them as a shutdown in production does} */
    public abstract boolean canRestart();

    /** {@return whether the application has written parts that the framework starts and stops} */
    public abstract boolean hasOwnLifecycle();

    /**
     * Stops the parts of the application in their order. The parts that the test needs go on.
     *
     * @param lastWork runs at most once, at the last point at which the application still takes work
     * @return a function that starts the parts again, and throws an {@link IllegalStateException} if the run cannot show a bug
     */
    public abstract Runnable stop(Runnable lastWork);

    /** {@return whether {@link #end} can replace the application} */
    public abstract boolean canBeReplaced();

    /**
     * Ends the application for good, with its threads and the work in its memory.
     *
     * @param dropsUnsentRecords as for {@link #kill}
     * @return a function that starts a new application and gives it to the test. It throws an {@link IllegalStateException} if the run cannot show a bug
     */
    public abstract Runnable end(boolean dropsUnsentRecords);

    /** {@return whether {@link #end} has replaced the application in this test} No fault reaches the new application. */
    public abstract boolean hasEnded();

    /** {@return whether a second replica can start, and would find work} */
    public abstract boolean canRunTwice();

    /**
     * Starts the application once more, with the same servers.
     *
     * @return a function that closes the replica, and throws an {@link IllegalStateException} if the test cannot judge its work
     */
    public abstract Runnable startReplica();

    /** {@return the names of the classes of the application's own objects} They can come from the test sources. */
    public abstract Set<String> classNames();

    /** {@return whether the application comes from other sources than the test} */
    public abstract boolean hasOwnSources();

    /** {@return the topics and queues that only listeners of the test read} */
    public abstract Set<String> sourcesOfTest();

    /** {@return the URLs of the databases that the application knows} */
    public abstract List<String> databaseUrls();

    /** Closes the application if it runs, so that its next test gets a new application. */
    public abstract void close();

    /** As {@link #close}, but also for an application that has the clusters of an annotation. */
    public abstract void closeWithClusters();

    /** {@return whether the application runs} */
    public abstract boolean isRunning();

    /** {@return the memory of the application, by names such as {@code the field Mailer.sent}} An unreadable part equals nothing. */
    public abstract Map<String, Object> state();
}

package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts that a run records only after a failure.
 *
 * @param calls of the test to its application, oldest first; null if they are not known
 */
public record FailureRecord(
        Failure thrown,
        Waits waits,
        Steps steps,
        Sends sends,
        Traces traces,
        Surroundings test,
        @Nullable List<AnsweredCall> calls)
        implements Serializable {

    /**
     * The exception with which the run has failed.
     *
     * @param symptom equal for the same failure in another run
     * @param anomalies their names, if a check has failed
     * @param line of the test method; the highest number if the failure has come elsewhere
     * @param isFromClient whether the exception, or one of its causes, has passed a client
     * @param isFromOwnCall whether the test itself has called this client
     * @param isFromApplication whether the exception, or one of its causes, has passed the code of the application
     */
    public record Failure(
            Origin origin,
            String symptom,
            List<String> anomalies,
            int line,
            long nanos,
            boolean isFromClient,
            boolean isFromOwnCall,
            boolean isFromApplication)
            implements Serializable {}

    /** The source of a failure. */
    public enum Origin {
        /** The test has thrown it, or the check that follows the test. */
        TEST,
        /** The test has not ended, so the testkit has interrupted it. */
        WATCHDOG,
        /** A process of the application has died, or an instance cannot start again. */
        APPLICATION
    }

    /**
     * The facts of a test that do not depend on its run.
     *
     * @param keepsApplication whether the application is known to live on after the test method
     * @param hasOnlyListenersOfTest whether the test has listeners for messages, and the application has no known listener
     * @param reconnectPause of the usual clients
     */
    public record Surroundings(
            boolean keepsApplication, boolean hasInstances, boolean hasOnlyListenersOfTest, Duration reconnectPause)
            implements Serializable {}
}

package io.embeddedcluster.internal.explore;

import java.io.Serializable;
import java.time.Duration;

/**
 * How long the application may be silent after its recovery. The first try of a case is impatient, because it only raises a suspicion.
 *
 * @param ofWaits while the test waits
 * @param ofChecks while a check misses an effect
 * @param ifSettled instead of both, if the application can have no more work
 * @param afterFailure before a failed assertion counts
 * @param ofRun for the whole run, because an application that works on and on after a fault never finishes either
 * @param ofWorker real time after which the worker of the run counts as hanging
 * @param hasConsumers whether a client receives messages in a run without faults
 */
record Patience(
        Duration ofWaits,
        Duration ofChecks,
        Duration ifSettled,
        Duration afterFailure,
        Duration ofRun,
        Duration ofWorker,
        boolean hasConsumers)
        implements Serializable {

    /** A client can need this long to connect again. */
    static final Duration AFTERMATH = Duration.ofMillis(2_500);

    private static final Duration SHORTEST = Duration.ofMillis(750);
    private static final Duration SUSPICIOUS = Duration.ofSeconds(3);

    /** A run that confirms a suspicion leaves the judgement to the test's own wait, unless the wait is longer than this. */
    private static final Duration LONGEST_IN_REAL_TIME = Duration.ofSeconds(50);

    /** The same with skipped time, where a client can run into its longest timeouts, such as {@code delivery.timeout.ms}. */
    private static final Duration LONGEST = Duration.ofMinutes(3);

    private static final Duration LONGEST_RUN = Duration.ofMinutes(5);
    private static final Duration LONGEST_FIRST_TRY = Duration.ofMinutes(2);

    static Patience of(FaultRun.Purpose purpose, Baselines baselines) {
        Duration allowance = baselines.longestGap().multipliedBy(2);
        Duration suspicious = SUSPICIOUS.plus(allowance);
        Duration usual = baselines.longestTime().multipliedBy(2);
        Duration ofRun = LONGEST_RUN.plus(usual);
        if (purpose == FaultRun.Purpose.SEARCH) {
            return new Patience(
                    suspicious,
                    suspicious,
                    SHORTEST.plus(allowance),
                    SHORTEST,
                    ofRun,
                    LONGEST_FIRST_TRY.plus(usual),
                    baselines.hasConsumers());
        }
        return new Patience(
                suspicious.plus(purpose == FaultRun.Purpose.CONFIRM ? LONGEST : LONGEST_IN_REAL_TIME),
                suspicious,
                suspicious,
                AFTERMATH,
                ofRun,
                ofRun.plus(LONGEST_FIRST_TRY),
                baselines.hasConsumers());
    }
}

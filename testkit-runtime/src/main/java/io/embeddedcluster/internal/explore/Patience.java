package io.embeddedcluster.internal.explore;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How long the application may be silent after its recovery. The first try of a case is impatient, because it only raises a suspicion.
 *
 * @param ofWaits while the test waits
 * @param ofChecks while a check misses an effect
 * @param ifSettled instead of both, if the application can have no more work
 * @param afterFailure before a failed assertion counts
 * @param hasConsumers whether a client receives messages in a run without faults
 */
record Patience(Duration ofWaits, Duration ofChecks, Duration ifSettled, Duration afterFailure, boolean hasConsumers) {

    /** A client can need this long to connect again. */
    static final Duration AFTERMATH = Duration.ofMillis(2_500);

    private static final Duration SHORTEST = Duration.ofMillis(750);
    private static final Duration SUSPICIOUS = Duration.ofSeconds(3);

    /** The run that confirms a suspicion leaves the judgement to the test's own wait, unless the wait is longer than this. */
    private static final Duration LONGEST = Duration.ofSeconds(50);

    static Patience ofFirstTry(List<QuietRun.Lesson> lessons) {
        Duration suspicious = SUSPICIOUS.plus(allowance(lessons));
        return new Patience(suspicious, suspicious, SHORTEST.plus(allowance(lessons)), SHORTEST, hasConsumers(lessons));
    }

    static Patience ofConfirmation(List<QuietRun.Lesson> lessons) {
        Duration suspicious = SUSPICIOUS.plus(allowance(lessons));
        return new Patience(LONGEST.plus(suspicious), suspicious, suspicious, AFTERMATH, hasConsumers(lessons));
    }

    /** {@return twice the longest silence without faults} */
    private static Duration allowance(List<QuietRun.Lesson> lessons) {
        return Collections.max(lessons.stream().map(QuietRun.Lesson::longestGap).toList())
                .multipliedBy(2);
    }

    private static boolean hasConsumers(List<QuietRun.Lesson> lessons) {
        return lessons.stream().anyMatch(lesson -> !lesson.census().sources().isEmpty());
    }
}

package io.embeddedcluster.internal.explore;

import java.time.Duration;
import java.util.List;

/**
 * The settings of one exploration.
 *
 * @param test the name of the test
 * @param limit after this time, no further case begins
 * @param seed 0 for a random seed
 * @param except parts of the names of faults and moments to leave out
 * @param parallelism how many cases can run at the same time
 */
public record ExplorationSpec(
        String test, Duration limit, long seed, List<String> except, Shard shard, int parallelism) {

    /** The setting for the limit, in seconds. */
    public static final String SECONDS = "embeddedcluster.explore.seconds";

    /** The setting for the part of an exploration that this JVM runs, as in {@code 2/8}. */
    public static final String SHARD = "embeddedcluster.explore.shard";

    /** The limit if the user gives no limit. */
    public static final String DEFAULT_SECONDS = "60";

    /**
     * Reads a limit.
     *
     * @throws IllegalArgumentException if the text is no positive number
     */
    public static Duration limit(String seconds) {
        if (!seconds.matches("[1-9]\\d{0,6}")) {
            throw new IllegalArgumentException("seconds: " + seconds + " (expected: a whole number, at least 1)");
        }
        return Duration.ofSeconds(Integer.parseInt(seconds));
    }
}

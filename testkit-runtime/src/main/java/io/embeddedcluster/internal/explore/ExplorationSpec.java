package io.embeddedcluster.internal.explore;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings of one exploration.
 *
 * @param test the name of the test
 * @param limit after this time, no further case begins
 * @param seed 0 for a random seed
 * @param except parts of the names of faults and moments to leave out
 * @param parallelism how many cases can run at the same time outside of workers, or {@link #CALIBRATED}
 * @param endsAtFirstFind for the demo and the corpus
 */
public record ExplorationSpec(
        String test,
        Duration limit,
        long seed,
        List<String> except,
        Shard shard,
        int parallelism,
        boolean endsAtFirstFind) {

    /** The setting for the limit, in seconds. */
    public static final String SECONDS = "embeddedcluster.explore.seconds";

    /** The setting for the part of an exploration that this JVM runs, as in {@code 2/8}. */
    public static final String SHARD = "embeddedcluster.explore.shard";

    /** The key with which the testkit's own tests ask for {@link #endsAtFirstFind}. It is no setting of users. */
    public static final String FIRST_FIND = "io.embeddedcluster.internal.explore.first";

    /** The parallelism with which the testkit tries whether runs can overlap. */
    public static final int CALIBRATED = 0;

    /** The limit if the user gives no limit. */
    private static final String DEFAULT_SECONDS = "60";

    /**
     * Reads the limit and the shard from the user's settings.
     *
     * @param settings returns the value of a key, such as {@link #SECONDS}
     * @throws IllegalArgumentException if a setting is wrong
     */
    public static ExplorationSpec of(
            String test, Function<String, Optional<String>> settings, long seed, List<String> except, int parallelism) {
        return new ExplorationSpec(
                test,
                limit(settings.apply(SECONDS).orElse(DEFAULT_SECONDS)),
                seed,
                except,
                settings.apply(SHARD).map(Shard::parse).orElse(Shard.WHOLE),
                parallelism,
                settings.apply(FIRST_FIND).isPresent());
    }

    private static Duration limit(String seconds) {
        if (!seconds.matches("[1-9]\\d{0,6}")) {
            throw new IllegalArgumentException("seconds: " + seconds + " (expected: a whole number, at least 1)");
        }
        return Duration.ofSeconds(Integer.parseInt(seconds));
    }
}

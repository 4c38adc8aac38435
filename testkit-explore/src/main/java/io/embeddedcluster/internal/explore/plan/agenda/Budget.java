package io.embeddedcluster.internal.explore.plan.agenda;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The time for all explorations of a JVM. Time in which several explorations run counts once. Threading: any thread. */
public final class Budget {

    /** A shorter search is not worth the runs without faults that it needs. */
    private static final Duration LEAST_SHARE = Duration.ofSeconds(20);

    private final Optional<Duration> limit;
    private final LongSupplier clockNanos;
    private Duration spent = Duration.ZERO;
    private long lastNanos;
    private int openCount;

    Budget(Optional<String> minutes, LongSupplier clockNanos) {
        this.limit = minutes.map(Budget::parse);
        this.clockNanos = clockNanos;
    }

    private static Duration parse(String minutes) {
        if (!minutes.matches("(?=.*[1-9])\\d{1,5}(\\.\\d{1,3})?")) {
            throw new IllegalArgumentException(
                    "minutes: " + minutes + " (expected: a number above 0, such as 10 or 0.5)");
        }
        return Duration.ofMillis(
                Math.round(Double.parseDouble(minutes) * Duration.ofMinutes(1).toMillis()));
    }

    /** {@return whether the user has set a time} */
    public boolean hasLimit() {
        return limit.isPresent();
    }

    /** Executes an exploration, and counts its time. */
    public <T> T spendOn(Supplier<T> exploration) {
        count(1);
        try {
            return exploration.get();
        } finally {
            count(-1);
        }
    }

    private synchronized Duration count(int openedCount) {
        long nowNanos = clockNanos.getAsLong();
        spent = spent.plusNanos(openCount > 0 ? nowNanos - lastNanos : 0);
        lastNanos = nowNanos;
        openCount += openedCount;
        return spent;
    }

    /** {@return whether no further case may begin} */
    public boolean isSpent() {
        return limit.filter(all -> count(0).compareTo(all) >= 0).isPresent();
    }

    /** {@return the time for the cases of the next of so many tests} */
    public Duration share(Duration wanted, int testCount) {
        return within(wanted, left -> Collections.max(List.of(LEAST_SHARE, left.dividedBy(testCount))));
    }

    /**
     * Returns the same for a test with moments that no fault has met. The later tests have such moments too, so they keep the time for their
     * preparation, even if no time is left for this test.
     *
     * @param preparation of one test
     */
    public Duration shareForNewMoments(Duration wanted, int testCount, Duration preparation) {
        return within(
                wanted,
                left -> left.minus(preparation.multipliedBy(testCount - 1L)).dividedBy(testCount));
    }

    private Duration within(Duration wanted, UnaryOperator<Duration> shareOfLeft) {
        return limit.map(all -> all.minus(count(0)))
                .map(left -> Collections.min(List.of(wanted, left, shareOfLeft.apply(left))))
                .map(share -> share.isNegative() ? Duration.ZERO : share)
                .orElse(wanted);
    }
}

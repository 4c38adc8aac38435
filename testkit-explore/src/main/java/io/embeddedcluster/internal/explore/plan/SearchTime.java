package io.embeddedcluster.internal.explore.plan;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The time of one search. If its preparation is short, an exploration ends within twice the time for its cases, or within two minutes.
 *
 * <p>Threading: the thread of the exploration.
 */
public final class SearchTime {

    /** A find whose run needs more time than this is not shown in real time. */
    private static final Duration LONGEST_SHOWN = Duration.ofMinutes(1);

    /** A run of this length is shown in real time also when the time is over. */
    private static final Duration ALWAYS_SHOWN = Duration.ofSeconds(10);

    /** A find needs its runs also in a shorter search. */
    private static final Duration LEAST_SCALE = Duration.ofMinutes(1);

    private final Duration scale;
    private final Supplier<Duration> clock;
    private Duration limit;
    private Duration latestLimit;
    private Duration givenBackUntil = Duration.ZERO;
    private boolean hasFailedBuild;

    /**
     * Begins the time.
     *
     * @param preparation the time before the first case that does not count
     * @param clock the time since the exploration has begun
     */
    public SearchTime(Duration forCases, Duration preparation, Supplier<Duration> clock) {
        this.scale = Collections.max(List.of(forCases, LEAST_SCALE));
        this.clock = clock;
        this.limit = forCases.plus(preparation);
        this.latestLimit = Collections.max(
                List.of(limit.plus(quarter()), scale.multipliedBy(2).minus(quarter())));
    }

    private Duration quarter() {
        return scale.dividedBy(4);
    }

    /** {@return the time since the exploration has begun} */
    public Duration elapsed() {
        return clock.get();
    }

    /** {@return the time in which further cases may begin; negative if it is over} */
    public Duration left() {
        return limit.minus(elapsed());
    }

    /** {@return whether no further case may begin} */
    public boolean isOver() {
        return elapsed().compareTo(limit) >= 0;
    }

    /**
     * Begins the share of a suspect, which is half of the time. Suspects are confirmed one after the other, and the wait for its turn costs a suspect nothing.
     *
     * @return whether the share is over
     */
    public BooleanSupplier beginShare() {
        Duration end = elapsed().plus(scale.dividedBy(2));
        return () -> elapsed().compareTo(end) >= 0;
    }

    /** Ends the search earlier, because a failing run that begins at the latest limit can last for half a minute. */
    public void noteFindThatFailsTheBuild() {
        if (!hasFailedBuild) {
            latestLimit = latestLimit.minus(quarter());
            limit = Collections.min(List.of(limit, latestLimit));
        }
        hasFailedBuild = true;
    }

    /** {@return whether a confirmation must wait for the next build} Only a build that fails anyway gives a confirmation up. */
    public boolean postponesConfirmation() {
        return hasFailedBuild && elapsed().compareTo(latestLimit) >= 0;
    }

    /** {@return whether a run of this length always fits in real time} */
    public static boolean isShort(Duration run) {
        return run.compareTo(ALWAYS_SHOWN) <= 0;
    }

    /** {@return whether a run of this length fits in real time} */
    public boolean allows(Duration run) {
        return isShort(run)
                || (run.compareTo(LONGEST_SHOWN) <= 0
                        && elapsed().plus(run).compareTo(latestLimit.plus(quarter())) <= 0);
    }

    /** Gives the other cases the time of a confirmation, as far as the latest limit allows. */
    public void giveBack(Duration begin) {
        limit = Collections.min(List.of(limit.plus(takeTimeSince(begin)), latestLimit));
    }

    /** Gives the other cases all the time in which a worker has hung. */
    public void giveAllBack(Duration begin) {
        Duration lost = takeTimeSince(begin);
        limit = limit.plus(lost);
        latestLimit = latestLimit.plus(lost);
    }

    /** Runs can overlap, so no time counts twice. */
    private Duration takeTimeSince(Duration begin) {
        Duration from = Collections.max(List.of(begin, givenBackUntil));
        givenBackUntil = elapsed();
        return givenBackUntil.minus(from);
    }
}

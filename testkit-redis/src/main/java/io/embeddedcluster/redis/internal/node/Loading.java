package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Clock;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.effect.Effect;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The time in which a server answers {@code LOADING}. The testkit loads data in one step. Afterwards, the server refuses clients for as long as
 * a real server would need for this data.
 */
final class Loading {

    /** observed: 7.2 serves no client until it has loaded this many changes or bytes. So it never answers LOADING for less data. */
    private static final int LEAST_CHANGES = 1_024;

    private static final int LEAST_BYTES = 2 << 20;

    private static final long NANOS_PER_CHANGE = 2_000;
    private static final long NANOS_PER_BYTE = 5;

    private final Clock clock;
    private final Settings settings;
    private long changeCount;
    private long loadedBytes;
    private long endNanos;
    private boolean isTimed;

    Loading(Clock clock, Settings settings) {
        this.clock = clock;
        this.settings = settings;
    }

    /** Counts a part of the data that the server has loaded. */
    void count(List<Effect> group) {
        changeCount += group.size();
        group.forEach(effect -> effect.command().forEach(word -> loadedBytes += word.length()));
    }

    // Reference redis#formats: Our server loads its data at once. To imitate Redis, it still answers `LOADING` for an
    // estimated loading time. The config `key-load-delay` extends this time.
    /** Begins the time for all data that was counted. */
    void begin() {
        long nanos = Duration.of(settings.number("key-load-delay"), ChronoUnit.MICROS)
                .multipliedBy(changeCount)
                .toNanos();
        if (changeCount >= LEAST_CHANGES || loadedBytes >= LEAST_BYTES) {
            nanos += changeCount * NANOS_PER_CHANGE + loadedBytes * NANOS_PER_BYTE;
        }
        isTimed = nanos > 0;
        endNanos = clock.nanos() + nanos;
        changeCount = 0;
        loadedBytes = 0;
    }

    boolean isActive() {
        isTimed = isTimed && clock.nanos() < endNanos;
        return isTimed;
    }
}

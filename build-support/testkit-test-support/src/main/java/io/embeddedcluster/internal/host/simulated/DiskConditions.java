package io.embeddedcluster.internal.host.simulated;

import java.time.Duration;

/**
 * The speed of simulated disks.
 *
 * @param syncMin the minimum duration of a sync
 * @param syncMax the maximum duration of a sync
 */
public record DiskConditions(Duration syncMin, Duration syncMax) {

    /** A fast disk. */
    public static final DiskConditions GOOD = new DiskConditions(Duration.ofNanos(100_000), Duration.ofMillis(1));

    public DiskConditions {
        if (syncMin.isNegative() || syncMin.compareTo(syncMax) >= 0) {
            throw new IllegalArgumentException(
                    "a sync takes from " + syncMin + " to " + syncMax + " (expected: a range that is not negative)");
        }
    }
}

package io.embeddedcluster.internal.explore;

import io.embeddedcluster.internal.moment.MomentCounts;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;

/**
 * What a run without faults has shown.
 *
 * @param longestGap without progress
 * @param time of the test method, on the clock of its JVM
 * @param sources for each list of effects, a topic or queue whose messages have all had their effects there
 */
record Baseline(MomentCounts counts, Duration longestGap, Duration time, Map<String, String> sources, long seed)
        implements Serializable {}

package io.embeddedcluster.internal.explore.record;

import io.embeddedcluster.internal.catalog.StepName;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one run, with their times.
 *
 * @param kinds in the order of their first steps
 * @param effects the first effects of all instances, oldest first
 * @param startNanos for each instance, when it has last started
 * @param refusedNanos for each moment, when a server has last refused it because a script or a group was missing; null for no such moment
 */
public record Steps(
        List<StepLog.Kind> kinds,
        List<StepLog.Effect> effects,
        Map<String, Long> startNanos,
        @Nullable Map<StepName, Long> refusedNanos)
        implements Serializable {}

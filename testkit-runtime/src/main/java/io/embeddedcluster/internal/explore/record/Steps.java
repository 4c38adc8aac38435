package io.embeddedcluster.internal.explore.record;

import java.io.Serializable;
import java.util.List;
import java.util.Map;

/**
 * The steps of one run, with their times.
 *
 * @param kinds in the order of their first steps
 * @param effects the first effects of all instances, oldest first
 * @param startNanos for each instance, when it has last started
 */
public record Steps(List<StepLog.Kind> kinds, List<StepLog.Effect> effects, Map<String, Long> startNanos)
        implements Serializable {}

package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.explore.judge.FailedTest;
import io.embeddedcluster.internal.explore.plan.Baselines;
import io.embeddedcluster.internal.explore.record.StepLog;
import java.util.List;

/**
 * A failed run whose world is still open, so that a report can read more than its record.
 *
 * @param deaths one sentence for each dead thread of an instance
 * @param code that injects the faults in a plain test
 */
public record LiveFailure(
        Trial trial,
        Throwable exception,
        FailedTest conclusions,
        RunReport report,
        StepLog log,
        Baselines baselines,
        List<String> deaths,
        String code) {}

package io.embeddedcluster.internal.explore.confirm;

import io.embeddedcluster.internal.explore.plan.Case;
import io.embeddedcluster.internal.explore.run.way.Way;
import java.time.Duration;

/**
 * A case whose first run has begun.
 *
 * @param number of this run in the exploration
 * @param begin on the clock of the search
 */
public record BegunCase(Case planned, Way way, int number, Duration begin) {}

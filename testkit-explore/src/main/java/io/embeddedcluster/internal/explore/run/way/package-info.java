/** Finds out how the runs of a test can take place. {@code Calibration} chooses a {@code Way}, and the {@code Way} hides what differs. */
@NullMarked
package io.embeddedcluster.internal.explore.run.way;

import org.jspecify.annotations.NullMarked;

/** What a run has observed, and the logs that observe it. Start with {@code RunRecord}. No class here draws a conclusion. */
@NullMarked
package io.embeddedcluster.internal.explore.record;

import org.jspecify.annotations.NullMarked;

/** Counts the moments of a run, so that a plan can aim at them. Start with {@code MomentCounter}. */
@NullMarked
package io.embeddedcluster.internal.explore.plan.count;

import org.jspecify.annotations.NullMarked;

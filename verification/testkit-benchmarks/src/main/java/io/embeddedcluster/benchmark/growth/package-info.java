/**
 * The table of growth: what each job costs for a small input, and for ten times as much. {@link io.embeddedcluster.benchmark.growth.Growth}
 * measures one {@link io.embeddedcluster.benchmark.growth.Scenario} in its own JVM.
 */
@NullMarked
package io.embeddedcluster.benchmark.growth;

import org.jspecify.annotations.NullMarked;

/** The facts of a run, and the logs that record the facts. Start with {@code RunRecord}. No class here draws a conclusion. */
@NullMarked
package io.embeddedcluster.internal.explore.record;

import org.jspecify.annotations.NullMarked;

/**
 * Decides what the runs of a case have shown. Start with {@link io.embeddedcluster.internal.explore.judge.Judge}. No class here reads a clock, an exception or a
 * cluster. Threading: all types are immutable.
 */
@NullMarked
package io.embeddedcluster.internal.explore.judge;

import org.jspecify.annotations.NullMarked;

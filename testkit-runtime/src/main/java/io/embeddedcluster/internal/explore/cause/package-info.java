/**
 * Explains a find. Start with {@code Find}. A cause has the reason of a check, the way of one message, and the order of steps. Each sentence states what a run has recorded, and no sentence changes a verdict.
 * Threading: all types are immutable.
 */
@NullMarked
package io.embeddedcluster.internal.explore.cause;

import org.jspecify.annotations.NullMarked;

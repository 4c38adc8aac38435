/**
 * The sentences of a cause that follow one message or the order of steps. Each sentence states what a run has recorded, and no sentence changes a verdict.
 * Threading: all types are immutable.
 */
@NullMarked
package io.embeddedcluster.internal.explore.cause;

import org.jspecify.annotations.NullMarked;

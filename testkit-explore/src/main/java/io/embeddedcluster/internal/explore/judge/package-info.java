/**
 * Draws each conclusion from the record of a run. {@code Evidence} has the conclusions, and {@code Judge} the rules for a find. No class here
 * reads a clock, an exception or a cluster. Threading: all types are immutable.
 */
@NullMarked
package io.embeddedcluster.internal.explore.judge;

import org.jspecify.annotations.NullMarked;

/** The data of a run at rest, and its difference from the runs without faults. Start with {@code UsualState}. Threading: all types are immutable. */
@NullMarked
package io.embeddedcluster.internal.explore.state;

import org.jspecify.annotations.NullMarked;

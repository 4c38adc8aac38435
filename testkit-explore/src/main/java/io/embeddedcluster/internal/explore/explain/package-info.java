/**
 * Explains a find. Start with {@code Find}; {@code ThenLine} writes the line "Then", and {@code Cure} the line "Cure". Each sentence states what
 * a run has recorded, and no sentence changes a verdict. Threading: all types are immutable.
 */
@NullMarked
package io.embeddedcluster.internal.explore.explain;

import org.jspecify.annotations.NullMarked;

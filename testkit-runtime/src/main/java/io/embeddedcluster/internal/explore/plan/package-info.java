/** Keeps what the runs without faults have shown, and plans the cases from it. Start with {@code Plan}. Threading: no object changes after its creation. */
@NullMarked
package io.embeddedcluster.internal.explore.plan;

import org.jspecify.annotations.NullMarked;

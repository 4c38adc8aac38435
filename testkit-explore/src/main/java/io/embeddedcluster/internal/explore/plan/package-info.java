/** Plans the cases from the runs without faults. Start with {@code Plan}. */
@NullMarked
package io.embeddedcluster.internal.explore.plan;

import org.jspecify.annotations.NullMarked;

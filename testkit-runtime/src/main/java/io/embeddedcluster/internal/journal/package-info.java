/** The journal: records what happened in a cluster, in order. The few lines for the user's log go through {@code Log}. */
@NullMarked
package io.embeddedcluster.internal.journal;

import org.jspecify.annotations.NullMarked;

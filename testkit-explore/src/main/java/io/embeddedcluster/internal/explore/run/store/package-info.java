/**
 * Finds the stores that a test uses and that the testkit has not created: databases, other servers and files. The runs of an exploration must not
 * overlap on them. Start with {@code StoreWatch}.
 */
@NullMarked
package io.embeddedcluster.internal.explore.run.store;

import org.jspecify.annotations.NullMarked;

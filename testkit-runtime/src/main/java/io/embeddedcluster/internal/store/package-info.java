/**
 * Finds the stores that a test uses and that the testkit has not created: databases, other servers and files. The runs of an exploration must not
 * overlap on them. The entry classes are {@code ForeignStore} and {@code StoreWatch}.
 */
@NullMarked
package io.embeddedcluster.internal.store;

import org.jspecify.annotations.NullMarked;

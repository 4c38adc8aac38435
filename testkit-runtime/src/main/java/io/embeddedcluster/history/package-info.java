/**
 * What happened in a cluster, and what its clients did. Entry interfaces: {@link io.embeddedcluster.history.Journal} and {@link io.embeddedcluster.history.History}.
 *
 * <p>Only the testkit implements the interfaces of this package.
 */
@NullMarked
package io.embeddedcluster.history;

import org.jspecify.annotations.NullMarked;

/**
 * The faults that a test injects into a cluster, and their handles. Entry interface: {@link io.embeddedcluster.fault.ClusterFaults}.
 *
 * <p>Only the testkit implements the interfaces of this package.
 */
@NullMarked
package io.embeddedcluster.fault;

import org.jspecify.annotations.NullMarked;

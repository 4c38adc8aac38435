/**
 * Implements Toxiproxy's HTTP interface in this JVM. A proxy leads to an address that a user chooses, or stands for the links of a cluster.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.toxiproxy.ToxiproxyApi}. A {@link io.embeddedcluster.internal.toxiproxy.Route} has the
 * connections of one proxy. The effects of toxics are implemented in {@code internal.host.toxic}.
 */
@NullMarked
package io.embeddedcluster.internal.toxiproxy;

import org.jspecify.annotations.NullMarked;

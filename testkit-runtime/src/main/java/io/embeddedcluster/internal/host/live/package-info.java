/**
 * The live host: the event loops of a cluster, TCP sockets for clients, in-memory streams between nodes, and a clock that
 * leaves out the pauses of the JVM.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.host.live.LiveMachine}. Only this package reads the system's clock, starts threads or
 * opens sockets.
 */
@NullMarked
package io.embeddedcluster.internal.host.live;

import org.jspecify.annotations.NullMarked;

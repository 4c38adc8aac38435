/** What production can do to ZeroMQ sockets, for explorations and schedules. {@link SocketFaults} is the entry. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.zeromq.internal.catalog;

import org.jspecify.annotations.NullMarked;

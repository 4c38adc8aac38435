/** The sockets of clients: the handshake, frames, heartbeats and flow control. {@link ClientConnection} is one socket. Threading: the event loop of one node. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.connection;

import org.jspecify.annotations.NullMarked;

/**
 * The relay between a client and its broker. It cuts CORE, OpenWire, AMQP 1.0 and STOMP into frames, so that the rules of the edge see requests, answers
 * and deliveries. Entry class: {@link io.embeddedcluster.jms.internal.wire.RelayedConnection}. Threading: the event loop of a node.
 */
@NullMarked
package io.embeddedcluster.jms.internal.wire;

import org.jspecify.annotations.NullMarked;

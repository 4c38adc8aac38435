/** The HTTP API of RabbitMQ's management plugin, without its socket. {@link ManagementApi} answers a request. Threading: a node's event loop. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.management;

import org.jspecify.annotations.NullMarked;

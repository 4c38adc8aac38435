/** Users, virtual hosts, policies, queues, exchanges and bindings in RabbitMQ's JSON. {@link Definitions} imports a file, and {@link Export} writes one. Threading: a node's event loop. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.definitions;

import org.jspecify.annotations.NullMarked;

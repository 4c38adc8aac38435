/** One RabbitMQ node, which joins all other parts. {@link RabbitNode} is the entry. Threading: the event loop of the node. Determinism: depends only on the host. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.node;

import org.jspecify.annotations.NullMarked;

/** Starts the nodes of a cluster, and answers the questions of its handle. {@link RabbitEngine} is the entry. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.engine;

import org.jspecify.annotations.NullMarked;

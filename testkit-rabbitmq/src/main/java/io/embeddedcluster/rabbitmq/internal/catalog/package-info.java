/** What production can do to the clients of RabbitMQ, for explorations. Threading: any thread but an event loop. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.catalog;

import org.jspecify.annotations.NullMarked;

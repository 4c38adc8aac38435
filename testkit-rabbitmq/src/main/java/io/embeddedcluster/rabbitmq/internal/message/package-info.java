/** A message on its way from its publisher to a consumer, and the decisions on which the promises of RabbitMQ depend. Threading: all types are immutable, or say more. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.message;

import org.jspecify.annotations.NullMarked;

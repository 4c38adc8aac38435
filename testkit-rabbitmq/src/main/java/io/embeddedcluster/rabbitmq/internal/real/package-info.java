/** Runs real RabbitMQ nodes behind the links of the testkit. {@code RealRabbitEngine} starts them, and a {@code RelayedConnection} stands before each client. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.real;

import org.jspecify.annotations.NullMarked;

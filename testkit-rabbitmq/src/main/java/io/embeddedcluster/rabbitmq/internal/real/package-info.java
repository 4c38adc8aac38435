/** Runs real RabbitMQ nodes behind the links of the testkit. {@code RealEngines} starts them. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.real;

import org.jspecify.annotations.NullMarked;

/** Runs the same scripts on our node and on a real RabbitMQ, and compares the answers. {@code Script} describes the notation. */
@NullMarked
package io.embeddedcluster.rabbitmq.oracle;

import org.jspecify.annotations.NullMarked;

/** The stand-alone program for RabbitMQ. {@link Main} is the entry. Threading: the main thread. */
@NullMarked
package io.embeddedcluster.rabbitmq.internal.launcher;

import org.jspecify.annotations.NullMarked;

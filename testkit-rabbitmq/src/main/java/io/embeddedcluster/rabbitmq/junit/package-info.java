/** The JUnit 5 extension for RabbitMQ. {@link EmbeddedRabbit} is the entry. Threading: as JUnit runs the tests. */
@NullMarked
package io.embeddedcluster.rabbitmq.junit;

import org.jspecify.annotations.NullMarked;

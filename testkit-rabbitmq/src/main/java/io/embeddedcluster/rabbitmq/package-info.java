/** A RabbitMQ cluster in the JVM of a test. {@link RabbitCluster} is the entry. Threading: any thread. */
@NullMarked
package io.embeddedcluster.rabbitmq;

import org.jspecify.annotations.NullMarked;

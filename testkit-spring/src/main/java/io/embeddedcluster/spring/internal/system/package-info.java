/**
 * Gives Spring applications a cluster. A test needs this module on its class path, and {@link io.embeddedcluster.junit5.EmbeddedCluster}
 * together with {@code @SpringBootTest}.
 *
 * <p>The cluster is a bean of the application context. It starts with the context, and ends after it. Spring may keep the context for other
 * test classes. Spring Boot connects the application through {@code KafkaConnectionDetails}, which overrides its properties. Other clients
 * can get their addresses from the {@link io.embeddedcluster.Cluster} bean, for example in a {@code DynamicPropertyRegistrar}.
 *
 * <p>With their modules, {@code @EmbeddedRedis}, {@code @EmbeddedRabbit}, {@code @EmbeddedJms} and {@code @EmbeddedRocketMq} do the same for Spring
 * Data Redis, Spring AMQP, Spring JMS and RocketMQ's starter.
 *
 * <p>If classes share a context, each class finds all nodes running and no fault in force. Topics and records of earlier classes are still
 * there. {@code embeddedcluster.seed} works only as a system property.
 */
@NullMarked
package io.embeddedcluster.spring.internal.system;

import org.jspecify.annotations.NullMarked;

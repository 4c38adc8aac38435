/**
 * Types for {@code @ForAll} parameters of jqwik's properties: the size of a cluster, a workload, and faults. jqwik generates the values,
 * shrinks them if the property fails, and shows them in its report.
 *
 * <p>{@link io.embeddedcluster.junit5.EmbeddedCluster} gives a property its cluster, as a parameter of type {@code Cluster}. All tries of a
 * property use the same cluster. So a try finds the records of earlier tries, and nodes that earlier tries have stopped are still down.
 * Faults of earlier tries have ended.
 *
 * <p>jqwik is an optional dependency of the user's project.
 *
 * <p>By default, jqwik stops shrinking after ten seconds. {@code @Property(shrinking = ShrinkingMode.FULL)} removes
 * this limit.
 *
 * <p>The testkit injects no clients into a property, so create them yourself. It can pass a cluster to a property only
 * for Kafka. For another system, take these steps:
 *
 * <ul>
 *   <li>Give the property a parameter {@code @ForAll long seed}.
 *   <li>Start the cluster inside the property, in a try-with-resources statement:
 *       {@code RedisCluster redis = RedisCluster.builder().start()}.
 *   <li>Start the faults: {@code Fault faults = redis.faults().schedule(seed).inOrder(KILL_LEADER, SPLIT).start()}.
 *   <li>Call your application in a loop, as long as {@code faults.isActive()} returns true.
 * </ul>
 */
@NullMarked
package io.embeddedcluster.junit5.jqwik;

import org.jspecify.annotations.NullMarked;

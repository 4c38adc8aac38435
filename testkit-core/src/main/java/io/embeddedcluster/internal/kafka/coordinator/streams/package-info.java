/**
 * Streams groups (KIP-1071): the coordinator knows the topology of a Kafka Streams application, and assigns its tasks.
 *
 * <p>{@link io.embeddedcluster.internal.kafka.coordinator.streams.StreamsGroups} adds this kind of group to the shards of the group
 * coordinator, which also keep the committed offsets. Members and topologies are Kafka's own messages, which no class changes after they
 * are made. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.coordinator.streams;

import org.jspecify.annotations.NullMarked;

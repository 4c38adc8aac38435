/**
 * Consumer groups: their members, the partitions of each member, and the committed offsets.
 *
 * <p>{@link io.embeddedcluster.internal.kafka.coordinator.group.GroupShard} has the groups in one partition of {@code __consumer_offsets}.
 * {@link io.embeddedcluster.internal.kafka.coordinator.group.ClassicGroup} has the rules of the classic protocol, and {@link
 * io.embeddedcluster.internal.kafka.coordinator.group.ConsumerGroup} those of the consumer protocol (KIP-848). {@code GroupOffsets} has the
 * rules of committed offsets, also of offsets that a transaction commits. Share groups and streams groups have their own packages, and enter a shard as a
 * {@link io.embeddedcluster.internal.kafka.coordinator.group.GroupKind}. The classes of this package do not use requests, connections or
 * the log directly. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.coordinator.group;

import org.jspecify.annotations.NullMarked;

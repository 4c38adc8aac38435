/**
 * The group side of share groups (KIP-932): their members, their assignments, and the life of their share-partitions. The leaders of the
 * partitions hand out the records.
 *
 * <p>{@link io.embeddedcluster.internal.kafka.coordinator.group.share.ShareGroups} is the entry. Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.coordinator.group.share;

import org.jspecify.annotations.NullMarked;

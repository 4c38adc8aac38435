/**
 * The share coordinator, which stores the state of share-partitions in {@code __share_group_state}. {@link ShareStateShard} has the state
 * of one partition of this topic. Group coordinators and the leaders of partitions reach it through {@link ShareStateClient}.
 *
 * <p>Threading: the broker's event loop.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import org.jspecify.annotations.NullMarked;

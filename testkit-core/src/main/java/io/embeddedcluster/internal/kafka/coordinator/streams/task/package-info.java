/**
 * The tasks of a streams group: {@link io.embeddedcluster.internal.kafka.coordinator.streams.task.StickyAssignor} plans which member runs
 * them, and {@link io.embeddedcluster.internal.kafka.coordinator.streams.task.TaskProgress} moves a member towards this plan. Threading:
 * none; these are values and pure functions.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.coordinator.streams.task;

import org.jspecify.annotations.NullMarked;

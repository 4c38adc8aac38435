/**
 * The topology of a streams group. {@link io.embeddedcluster.internal.kafka.coordinator.streams.topology.Topology} is what the application
 * has sent, and {@link io.embeddedcluster.internal.kafka.coordinator.streams.topology.Layout} is what follows from it for the present
 * topics. Threading: none; these are values and pure functions.
 */
@NullMarked
package io.embeddedcluster.internal.kafka.coordinator.streams.topology;

import org.jspecify.annotations.NullMarked;

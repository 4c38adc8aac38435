/**
 * Turns the requests and responses of brokers into the operations of a history. Entry classes: {@link io.embeddedcluster.internal.recording.WireRecorder} for each broker, and {@link io.embeddedcluster.internal.recording.Recording} for the cluster. Threading: as each class says.
 */
@NullMarked
package io.embeddedcluster.internal.recording;

import org.jspecify.annotations.NullMarked;

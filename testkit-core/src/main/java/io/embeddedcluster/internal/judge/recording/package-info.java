/**
 * Turns the requests and responses of brokers and quorum nodes into the operations of a history. Entry classes: {@link io.embeddedcluster.internal.judge.recording.WireRecorder} for each broker, {@link io.embeddedcluster.internal.judge.recording.QuorumRecorder} for each connection to a quorum node, and {@link io.embeddedcluster.internal.judge.recording.Recording} for the cluster. Threading: as each class says.
 */
@NullMarked
package io.embeddedcluster.internal.judge.recording;

import org.jspecify.annotations.NullMarked;

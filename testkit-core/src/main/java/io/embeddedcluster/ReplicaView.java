package io.embeddedcluster;

import java.util.OptionalInt;

/**
 * One replica of a partition, with the answers of its broker.
 *
 * @param broker node id of the broker
 * @param isRunning whether the broker runs; if not, the offsets are -1
 * @param logEndOffset the offset of the next record (exclusive end)
 * @param highWatermark the end of the records that consumers can read (exclusive), as this replica knows it
 * @param leads the leader epoch in which this replica leads, in the opinion of its broker; empty if it follows. A broker that is cut off
 *     may still think that it leads after another broker has taken over
 */
public record ReplicaView(int broker, boolean isRunning, long logEndOffset, long highWatermark, OptionalInt leads) {}

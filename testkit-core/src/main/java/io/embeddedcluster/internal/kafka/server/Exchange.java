package io.embeddedcluster.internal.kafka.server;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.wire.WireMessage;

/** Learns what becomes of one request of a client. Threading: the broker's event loop. */
public interface Exchange {

    /** The request is not recorded. */
    Exchange NONE = response -> {};

    /** The leader has the batch for this partition in its log. */
    default void appended(TopicPartition partition, long baseOffset, int leaderEpoch) {}

    /** The broker has read a partition from this offset. In a fetch session, the request itself need not name the partition. */
    default void read(TopicPartition partition, long fetchOffset) {}

    /** This response leaves the broker now. If a fault drops the response, or the client has left, this method is not called. */
    void answered(WireMessage response);
}

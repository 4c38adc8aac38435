package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;

/**
 * A message that a channel has got and not settled.
 *
 * @param consumerId 0 after a get
 */
record Held(long deliveryId, Stored stored, int node, long channelId, long consumerId) {

    static Held read(FieldReader in) {
        return new Held(in.int64(), Stored.read(in), in.octet(), in.int64(), in.int64());
    }

    void write(FieldWriter out) {
        stored.write(out.int64(deliveryId));
        out.octet(node).int64(channelId).int64(consumerId);
    }
}

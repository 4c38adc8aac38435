package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import java.util.Comparator;

/**
 * A message that a channel has got and not settled.
 *
 * @param consumerId after a get, the negative delivery tag
 */
record Held(long deliveryId, Stored stored, int node, long channelId, long consumerId) {

    // Reference rabbitmq#differences-from-rabbitmq-313: the order in which a closed channel's unacknowledged messages
    // return to a quorum queue | sorted by consumer tag | sorted by consumer, the oldest consumer first
    /** The order in which a quorum queue takes the messages of a channel back: by consumers, and then the gets by their tags as texts. */
    static final Comparator<Held> RETURN_ORDER = Comparator.comparingLong(
                    (Held each) -> each.isOfGet() ? Long.MAX_VALUE : each.consumerId)
            .thenComparing(each -> each.isOfGet() ? Long.toString(-each.consumerId) : "");

    boolean isOfGet() {
        return consumerId < 0;
    }

    static Held read(FieldReader in) {
        return new Held(in.int64(), Stored.read(in), in.octet(), in.int64(), in.int64());
    }

    void write(FieldWriter out) {
        stored.write(out.int64(deliveryId));
        out.octet(node).int64(channelId).int64(consumerId);
    }
}

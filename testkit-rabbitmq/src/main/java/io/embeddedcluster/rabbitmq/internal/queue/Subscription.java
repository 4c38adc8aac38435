package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;

/**
 * A consumer as its client has asked for it.
 *
 * @param id a later consumer of a node has a higher id, unless it inherits the id and the messages of a cancelled consumer
 * @param prefetchCount the most unacknowledged messages; 0 for no limit
 */
public record Subscription(
        long id, long channelId, boolean needsAck, boolean isExclusive, int prefetchCount, long priority) {

    static Subscription read(FieldReader in) {
        return new Subscription(in.int64(), in.int64(), in.flag(), in.flag(), in.int32(), in.int64());
    }

    void write(FieldWriter out) {
        out.int64(id)
                .int64(channelId)
                .flag(needsAck)
                .flag(isExclusive)
                .int32(prefetchCount)
                .int64(priority);
    }
}

package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Table;

/** An exchange as a client has declared it. */
public record Exchange(
        Resource name,
        ExchangeType type,
        boolean isDurable,
        boolean isAutoDelete,
        boolean isInternal,
        Table arguments) {

    /** The argument that names the exchange for messages without a route. */
    public static final String ALTERNATE = "alternate-exchange";

    static Exchange read(FieldReader in) {
        return new Exchange(
                Resource.read(in), in.constant(ExchangeType.class), in.flag(), in.flag(), in.flag(), in.table());
    }

    void write(FieldWriter out) {
        name.write(out);
        out.constant(type).flag(isDurable).flag(isAutoDelete).flag(isInternal).table(arguments);
    }
}

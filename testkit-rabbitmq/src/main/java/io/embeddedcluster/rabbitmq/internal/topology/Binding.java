package io.embeddedcluster.rabbitmq.internal.topology;

import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;
import io.embeddedcluster.rabbitmq.internal.wire.Table;

/** A route from an exchange to a queue or to another exchange. */
public record Binding(String source, Resource destination, String key, Table arguments) {

    static Binding read(FieldReader in) {
        return new Binding(in.longText(), Resource.read(in), in.longText(), in.table());
    }

    void write(FieldWriter out) {
        destination.write(out.longText(source));
        out.longText(key).table(arguments);
    }
}

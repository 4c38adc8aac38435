package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.message.Removal;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;

/** A dead letter that its queue keeps until other queues have stored it. */
public record Transfer(Stored stored, Removal reason) {

    static Transfer read(FieldReader in) {
        return new Transfer(Stored.read(in), in.constant(Removal.class));
    }

    void write(FieldWriter out) {
        stored.write(out);
        out.constant(reason);
    }
}

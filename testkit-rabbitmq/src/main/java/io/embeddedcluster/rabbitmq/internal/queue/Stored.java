package io.embeddedcluster.rabbitmq.internal.queue;

import io.embeddedcluster.rabbitmq.internal.message.Envelope;
import io.embeddedcluster.rabbitmq.internal.wire.FieldReader;
import io.embeddedcluster.rabbitmq.internal.wire.FieldWriter;

/**
 * A message in a queue.
 *
 * @param position a later message of the queue has a higher position
 * @param expiresAtMillis on the wall clock; {@link Long#MAX_VALUE} for never
 * @param returnCount how often consumers have given it back
 */
public record Stored(Envelope message, long position, long expiresAtMillis, int returnCount) {

    /** Reads a message. */
    public static Stored read(FieldReader in) {
        return new Stored(Envelope.read(in), in.int64(), in.int64(), in.int32());
    }

    /** Writes what {@link #read} reads. */
    public void write(FieldWriter out) {
        message.write(out);
        out.int64(position).int64(expiresAtMillis).int32(returnCount);
    }

    /** {@return this message after one more failed delivery} */
    Stored failed() {
        return new Stored(message.failed(), position, expiresAtMillis, returnCount);
    }

    /** {@return this message after it has come back once more} */
    public Stored returned() {
        return new Stored(message, position, expiresAtMillis, returnCount + 1);
    }
}

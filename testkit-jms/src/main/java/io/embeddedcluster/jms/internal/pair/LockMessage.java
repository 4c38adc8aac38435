package io.embeddedcluster.jms.internal.pair;

import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * The state that a broker wishes, or the state with which the lock node answers. A message has the whole state, so the next message makes
 * up for a lost message.
 *
 * @param stampNanos when the broker has sent its wish; rises with each wish, also across restarts
 * @param holds whether the broker holds the lock
 * @param sequence the number that says which broker has the newest data; empty in a wish that leaves the number as it is
 */
record LockMessage(long stampNanos, boolean holds, OptionalLong sequence) {

    static LockMessage read(ByteBuffer message) {
        ByteBuffer bytes = message.duplicate();
        return new LockMessage(
                bytes.getLong(),
                bytes.get() != 0,
                bytes.hasRemaining() ? OptionalLong.of(bytes.getLong()) : OptionalLong.empty());
    }

    ByteBuffer bytes() {
        ByteBuffer bytes =
                ByteBuffer.allocate(2 * Long.BYTES + 1).putLong(stampNanos).put((byte) (holds ? 1 : 0));
        sequence.ifPresent(bytes::putLong);
        return bytes.flip();
    }
}

package io.embeddedcluster.internal.kafka.wire;

import io.embeddedcluster.internal.host.Buffers;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of record batches in a message. They may be in several buffers, so that a broker can send the batches of its log without a copy.
 *
 * <p>Threading: immutable, as long as the owner of the buffers does not change or move them.
 */
public final class Records {

    /** No batch. */
    public static final Records NONE = of(ByteBuffer.allocate(0));

    private final ByteBuffer[] parts;

    private Records(ByteBuffer[] parts) {
        this.parts = parts;
    }

    /** Returns the remaining bytes of these buffers, one after the other. Copies neither the array nor the bytes. */
    public static Records of(ByteBuffer... parts) {
        return new Records(parts);
    }

    /** {@return the bytes of the records, or null if the message has no records} */
    public static @Nullable ByteBuffer bytesOf(@Nullable Records records) {
        return records == null ? null : records.bytes();
    }

    /** {@return the length of all batches} */
    public int sizeBytes() {
        return Buffers.size(parts);
    }

    /** {@return all batches: a view if they are in one buffer, or else a copy} */
    public ByteBuffer bytes() {
        return Buffers.joined(parts);
    }

    /** {@return the buffers themselves, which the caller must not change} */
    public ByteBuffer[] parts() {
        return parts;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Records that && bytes().equals(that.bytes());
    }

    @Override
    public int hashCode() {
        return bytes().hashCode();
    }
}

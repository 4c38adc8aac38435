package io.embeddedcluster.redis.internal.wire;

import java.nio.ByteBuffer;

/** Writes replies, one after the other. */
public final class ReplyWriter {

    private static final int FIRST_CAPACITY_BYTES = 32;

    private final FrameBuffer written;
    private boolean isThird;

    /** @param version of the protocol, 2 or 3 */
    public ReplyWriter(int version) {
        this(version, FIRST_CAPACITY_BYTES);
    }

    /** @param capacityBytes the first size of the buffer */
    public ReplyWriter(int version, int capacityBytes) {
        written = new FrameBuffer(capacityBytes);
        setVersion(version);
    }

    /** Sets the version of the protocol for the next replies, 2 or 3. */
    public void setVersion(int version) {
        isThird = version == 3;
    }

    /** Writes a reply. A long reply gets all its room at once, so the buffer does not copy it again and again. */
    public void write(Reply reply) {
        written.reserve(Math.toIntExact(reply.sizeBytes()));
        reply.writeTo(this);
    }

    /** {@return whether the client speaks version 3} */
    boolean isThird() {
        return isThird;
    }

    void line(char type, String text) {
        written.line(type, text);
    }

    void bulk(char type, Bytes bytes) {
        written.bulk(type, bytes);
    }

    /** {@return the number of bytes that were written} */
    public int size() {
        return written.size();
    }

    /** {@return all that was written} */
    public ByteBuffer toBuffer() {
        return written.toBuffer();
    }
}

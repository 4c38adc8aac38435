package io.embeddedcluster.redis.internal.slots;

import io.embeddedcluster.redis.internal.slots.BusMessage.Gossip;
import io.embeddedcluster.redis.internal.slots.BusMessage.Header;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;

/** Writes a message as bytes: the header, the kind of the message, and its fields. The format is our own, because no client sees it. */
final class BusWriter {

    /** Enough for a heartbeat in a cluster of six nodes. */
    private static final int FIRST_CAPACITY_BYTES = 640;

    private ByteBuffer written = ByteBuffer.allocate(FIRST_CAPACITY_BYTES);

    private BusWriter() {}

    static ByteBuffer write(BusMessage message) {
        BusWriter writer = new BusWriter();
        Header header = message.header();
        String masterId = header.masterId();
        writer.text(header.sender())
                .address(header.address())
                .text(masterId == null ? "" : masterId)
                .number(header.currentEpoch())
                .number(header.configEpoch())
                .slots(header.slots())
                .number(header.offset())
                .flag(header.isPaused());
        message.body().writeTo(writer);
        return writer.written.flip();
    }

    BusWriter kind(int kind) {
        room(Byte.BYTES).put((byte) kind);
        return this;
    }

    BusWriter text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        room(Short.BYTES + bytes.length).putShort((short) bytes.length).put(bytes);
        return this;
    }

    BusWriter bytes(Bytes bytes) {
        room(Integer.BYTES + bytes.length()).putInt(bytes.length()).put(bytes.toBuffer());
        return this;
    }

    BusWriter number(long number) {
        room(Long.BYTES).putLong(number);
        return this;
    }

    BusWriter flag(boolean flag) {
        room(Byte.BYTES).put((byte) (flag ? 1 : 0));
        return this;
    }

    BusWriter slots(BitSet slots) {
        List<SlotRange> ranges = SlotRange.of(slots);
        room(Short.BYTES).putShort((short) ranges.size());
        for (SlotRange range : ranges) {
            room(2 * Short.BYTES).putShort((short) range.from()).putShort((short) range.to());
        }
        return this;
    }

    private BusWriter address(NodeAddress address) {
        return text(address.host()).number(address.port()).number(address.busPort());
    }

    BusWriter gossip(List<Gossip> gossip) {
        room(Short.BYTES).putShort((short) gossip.size());
        for (Gossip about : gossip) {
            text(about.id()).address(about.address()).flag(about.isFailing()).number(about.pongAgeMillis());
        }
        return this;
    }

    /** {@return the buffer, with room for so many more bytes} */
    private ByteBuffer room(int count) {
        if (written.remaining() < count) {
            written = ByteBuffer.allocate(2 * written.position() + count).put(written.flip());
        }
        return written;
    }
}

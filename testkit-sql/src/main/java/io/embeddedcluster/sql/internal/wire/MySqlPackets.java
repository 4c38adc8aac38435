package io.embeddedcluster.sql.internal.wire;

import io.embeddedcluster.internal.passage.WaitingBytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The packets of MySQL: a length of three bytes, a sequence number, and a payload. A message ends with its first packet that is not full. */
final class MySqlPackets {

    static final int HEAD_BYTES = 4;
    static final int FULL_BYTES = 0xFF_FFFF;
    static final int OK = 0x00;
    static final int END = 0xFE;
    static final int ERROR = 0xFF;

    private MySqlPackets() {}

    /** {@return the size of the first message; 0 if it is not complete} */
    static int size(ByteBuffer bytes) {
        int sizeBytes = 0;
        for (int payloadBytes = FULL_BYTES; payloadBytes == FULL_BYTES; ) {
            if (bytes.limit() < sizeBytes + HEAD_BYTES) {
                return 0;
            }
            payloadBytes = Integer.reverseBytes(bytes.getInt(sizeBytes)) & FULL_BYTES;
            sizeBytes = Protocol.checkedSize((long) sizeBytes + HEAD_BYTES + payloadBytes, HEAD_BYTES);
        }
        return sizeBytes > bytes.limit() ? 0 : sizeBytes;
    }

    static @Nullable ByteBuffer take(WaitingBytes bytes) {
        int sizeBytes = size(bytes.waiting());
        return sizeBytes == 0 ? null : bytes.take(sizeBytes);
    }

    /** {@return the payload of the first packet} */
    static ByteBuffer payload(ByteBuffer message) {
        return message.slice(HEAD_BYTES, Math.min(FULL_BYTES, message.limit() - HEAD_BYTES))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    /** {@return the sequence number of the last packet} */
    static int sequence(ByteBuffer message) {
        return message.get(HEAD_BYTES - 1) + message.limit() / (HEAD_BYTES + FULL_BYTES);
    }

    /** Reads an integer whose first byte gives its length. */
    static long number(ByteBuffer payload) {
        int first = Byte.toUnsignedInt(payload.get());
        return switch (first) {
            case 0xFC -> payload.getChar();
            case 0xFD -> payload.getChar() | Byte.toUnsignedLong(payload.get()) << Character.SIZE;
            case 0xFE -> payload.getLong();
            default -> first;
        };
    }

    static void skip(ByteBuffer payload, long countBytes) {
        payload.position(payload.position() + Protocol.checkedSize(countBytes, 0));
    }

    static ByteBuffer query(String sql) {
        return of(0, "\3" + sql);
    }

    static ByteBuffer error(int sequence, int code, String sqlState, String message) {
        return of(
                sequence,
                new String(new char[] {ERROR, (char) (code & 0xFF), (char) (code >> Byte.SIZE), '#'})
                        + sqlState
                        + message);
    }

    private static ByteBuffer of(int sequence, String payload) {
        return ByteBuffer.allocate(HEAD_BYTES + payload.length())
                .putInt(Integer.reverseBytes(payload.length()) | (sequence & 0xFF))
                .put(payload.getBytes(StandardCharsets.ISO_8859_1))
                .flip();
    }
}

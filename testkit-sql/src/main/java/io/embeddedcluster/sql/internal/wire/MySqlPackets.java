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
    static final int QUERY = 0x03;
    static final int PREPARE = 0x16;
    static final int CLOSE = 0x19;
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

    static ByteBuffer copy(ByteBuffer message) {
        return ByteBuffer.allocate(message.limit()).put(0, message, 0, message.limit());
    }

    static ByteBuffer prepare(String sql) {
        return of(0, (char) PREPARE + sql);
    }

    static ByteBuffer close(int id) {
        ByteBuffer message = of(0, (char) CLOSE + "\0".repeat(Integer.BYTES));
        payload(message).putInt(1, id);
        return message;
    }

    static ByteBuffer error(int sequence, int code, String sqlState, String message) {
        return of(
                sequence,
                new String(new char[] {ERROR, (char) (code & 0xFF), (char) (code >> Byte.SIZE), '#'})
                        + sqlState
                        + message);
    }

    static ByteBuffer of(int sequence, String payload) {
        return ByteBuffer.allocate(HEAD_BYTES + payload.length())
                .putInt(Integer.reverseBytes(payload.length()) | (sequence & 0xFF))
                .put(payload.getBytes(StandardCharsets.ISO_8859_1))
                .flip();
    }
}

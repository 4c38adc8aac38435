package io.embeddedcluster.rocketmq.internal.store;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A message at its place in a log. Its bytes are the same on the disk, between replicas, and in the answer to a pull.
 *
 * @param logOffset the position of its first byte in the log
 * @param storeHost the broker that stored it first, in the form of {@link Message#bornHost}
 */
public record StoredMessage(Message message, long queueOffset, long logOffset, long storeMillis, long storeHost) {

    /** The size of a record without its body, its topic and its properties. */
    static final int LEAST_BYTES = 91;

    private static final int MAGIC = 0xDAA320A7;

    /** Marks a record whose topic has a length of two bytes. */
    private static final int MAGIC_OF_LONG_TOPIC = 0xDAA320AB;

    /** These flags say that the hosts have IPv6 addresses, which they never have here. */
    private static final int IPV6_FLAGS = 16 | 32;

    /** {@return the broker's id of this message, which says where it is stored} */
    public String offsetId() {
        HexFormat hex = HexFormat.of().withUpperCase();
        return hex.toHexDigits(storeHost) + hex.toHexDigits(logOffset);
    }

    /**
     * Returns the record.
     *
     * @throws IllegalArgumentException if the properties are too long for a record
     */
    public ByteBuffer encode() {
        byte[] topic = message.topic().getBytes(StandardCharsets.UTF_8);
        byte[] properties = MessageProperties.format(message.properties()).getBytes(StandardCharsets.UTF_8);
        if (properties.length > Short.MAX_VALUE) {
            throw new IllegalArgumentException("properties of " + properties.length + " bytes");
        }
        ByteBuffer body = message.body();
        boolean isLong = topic.length > Byte.MAX_VALUE;
        ByteBuffer out = ByteBuffer.allocate(
                LEAST_BYTES + body.remaining() + topic.length + properties.length + (isLong ? 1 : 0));
        out.putInt(out.capacity()).putInt(isLong ? MAGIC_OF_LONG_TOPIC : MAGIC).putInt(checksum(body));
        out.putInt(message.queueId())
                .putInt(message.flag())
                .putLong(queueOffset)
                .putLong(logOffset);
        out.putInt(message.sysFlag() & ~IPV6_FLAGS)
                .putLong(message.bornMillis())
                .putLong(message.bornHost());
        out.putLong(storeMillis)
                .putLong(storeHost)
                .putInt(message.reconsumeTimes())
                .putLong(message.halfOffset());
        out.putInt(body.remaining()).put(body);
        if (isLong) {
            out.put((byte) (topic.length >> 8));
        }
        return out.put((byte) topic.length)
                .put(topic)
                .putShort((short) properties.length)
                .put(properties)
                .flip();
    }

    /** {@return the message in these bytes, or null if they are not exactly one intact record} */
    public static @Nullable StoredMessage decode(ByteBuffer record) {
        try {
            return read(record.slice());
        } catch (BufferUnderflowException | IndexOutOfBoundsException damaged) {
            return null;
        }
    }

    private static @Nullable StoredMessage read(ByteBuffer in) {
        int sizeBytes = in.getInt();
        int magic = in.getInt();
        int checksum = in.getInt();
        int queueId = in.getInt();
        int flag = in.getInt();
        long queueOffset = in.getLong();
        long logOffset = in.getLong();
        int sysFlag = in.getInt();
        long bornMillis = in.getLong();
        long bornHost = in.getLong();
        long storeMillis = in.getLong();
        long storeHost = in.getLong();
        int reconsumeTimes = in.getInt();
        long halfOffset = in.getLong();
        ByteBuffer body = take(in, in.getInt());
        String topic = text(in, magic == MAGIC ? in.get() : in.getShort());
        Map<String, String> properties = MessageProperties.parse(text(in, in.getShort()));
        boolean isIntact = (magic == MAGIC || magic == MAGIC_OF_LONG_TOPIC)
                && sizeBytes == in.limit()
                && !in.hasRemaining()
                && checksum == checksum(body);
        Message message = new Message(
                topic, queueId, flag, sysFlag, bornMillis, bornHost, reconsumeTimes, halfOffset, properties, body);
        return isIntact ? new StoredMessage(message, queueOffset, logOffset, storeMillis, storeHost) : null;
    }

    /** {@return the next bytes of the buffer, which moves on} */
    public static ByteBuffer take(ByteBuffer in, int sizeBytes) {
        ByteBuffer part = in.slice(in.position(), sizeBytes);
        in.position(in.position() + sizeBytes);
        return part;
    }

    /** {@return the next bytes of the buffer as text} The buffer moves on. */
    public static String text(ByteBuffer in, int sizeBytes) {
        ByteBuffer part = take(in, sizeBytes);
        byte[] bytes = new byte[sizeBytes];
        part.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static int checksum(ByteBuffer body) {
        CRC32 crc = new CRC32();
        crc.update(body.duplicate());
        return (int) crc.getValue() & Integer.MAX_VALUE;
    }
}

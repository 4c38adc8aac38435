package io.embeddedcluster.rabbitmq.internal.wire;

import io.embeddedcluster.internal.config.Limit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the fields of AMQP. The nodes also use these fields between each other and on their disks. Each method throws a {@link
 * MalformedFieldException} if the bytes are wrong.
 */
public final class FieldReader {

    /**
     * The nesting depth of the tables and arrays in the headers of a message, or in arguments. If a client sends a deeper value, the
     * node closes the connection.
     */
    @Limit("RabbitMQ")
    private static final int MOST_LEVELS = 200;

    private final ByteBuffer in;
    private final int level;

    /** Reads the remaining bytes, and does not change the position of the buffer. */
    public FieldReader(ByteBuffer bytes) {
        this(bytes.slice(), 0);
    }

    private FieldReader(ByteBuffer in, int level) {
        this.in = in;
        this.level = level;
    }

    /** {@return whether bytes are left} */
    public boolean hasMore() {
        return in.hasRemaining();
    }

    private ByteBuffer having(long count) {
        if (count > in.remaining()) {
            throw malformed("a field of " + count + " bytes ends too early");
        }
        return in;
    }

    MalformedFieldException malformed(String problem) {
        return new MalformedFieldException(problem, in.position());
    }

    /** {@return 8 bits without a sign} */
    public int octet() {
        return Byte.toUnsignedInt(having(Byte.BYTES).get());
    }

    /** {@return the lowest bit of an octet} */
    public boolean flag() {
        return (octet() & 1) != 0;
    }

    /** {@return 16 bits without a sign} */
    public int int16() {
        return Short.toUnsignedInt(having(Short.BYTES).getShort());
    }

    /** {@return 32 bits with a sign} */
    public int int32() {
        return having(Integer.BYTES).getInt();
    }

    /** {@return 64 bits with a sign} */
    public long int64() {
        return having(Long.BYTES).getLong();
    }

    /** {@return a string of at most 255 bytes} */
    public String shortText() {
        return text(octet());
    }

    /** {@return a string of any length} */
    public String longText() {
        return text(Integer.toUnsignedLong(int32()));
    }

    private String text(long count) {
        having(count);
        byte[] bytes = new byte[(int) count];
        in.get(bytes);
        return Text.of(bytes);
    }

    /** {@return a view of bytes that have their length before them} */
    public ByteBuffer bytes() {
        return take(Integer.toUnsignedLong(int32()));
    }

    /** Passes bytes that have their length before them, and returns the index of this length in the {@link #source}. */
    public int skipBytes() {
        int index = in.position();
        bytes();
        return index;
    }

    /** {@return all bytes of this reader} The caller must read them only by their indexes. */
    public ByteBuffer source() {
        return in;
    }

    /** {@return a view of all bytes that are left} */
    public ByteBuffer rest() {
        return take(in.remaining());
    }

    private ByteBuffer take(long count) {
        ByteBuffer part = having(count).slice(in.position(), (int) count);
        in.position(in.position() + (int) count);
        return part;
    }

    /** {@return a reader of the contents of a table or an array} */
    FieldReader nested() {
        if (level == MOST_LEVELS) {
            throw malformed("more than " + MOST_LEVELS + " levels of tables and arrays");
        }
        return new FieldReader(bytes(), level + 1);
    }

    /** {@return a table} */
    public Table table() {
        return Table.read(nested());
    }

    /** {@return elements that have their number before them} */
    public <T> List<T> list(Function<FieldReader, T> element) {
        int count = int32();
        having(count);
        List<T> elements = new ArrayList<>(Math.max(0, count));
        for (int i = 0; i < count; i++) {
            elements.add(element.apply(this));
        }
        return elements.isEmpty() ? List.of() : elements;
    }

    /** {@return the constant that {@link FieldWriter#constant} has written} */
    public <E extends Enum<E>> E constant(Class<E> type) {
        return Enum.valueOf(type, shortText());
    }
}

package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.Arrays;
import java.util.List;

/** Any bytes. Many small changes of a long string do not copy the whole string each time. */
public final class StringValue implements Value {

    private static final Bytes SET = Bytes.of("SET");

    /** A longer string is an object of its own. */
    private static final int LONGEST_EMBEDDED = 44;

    /** At most so many bytes are free behind a string that grows. */
    private static final int MOST_FREE_BYTES = 1 << 20;

    private static final int EMPTY_HEAP_BYTES = 24;

    /** The string, with free bytes behind it. */
    private byte[] content;

    private int length;

    /** Whether a {@link Bytes} has the same array, so that a change needs a copy. */
    private boolean isShared = true;

    private boolean isRaw;

    /** Makes a string. */
    public StringValue(Bytes bytes) {
        content = bytes.array();
        length = bytes.length();
    }

    /** {@return the whole string} */
    public Bytes bytes() {
        if (content.length > length) {
            content = Arrays.copyOf(content, length);
        }
        isShared = true;
        return Bytes.wrap(content);
    }

    /** {@return the bytes from one index to another, without the last} */
    public Bytes slice(int from, int to) {
        return Bytes.wrap(Arrays.copyOfRange(content, from, to));
    }

    /** {@return whether a command has changed the string in place} */
    boolean isRaw() {
        return isRaw;
    }

    /** {@return how many bytes of the heap the next change allocates, if it makes the string at least this long} */
    public long growthBytes(long least) {
        return isShared || least > content.length ? HeapCost.ofArray(Math.max(least, length)) : 0;
    }

    /** {@return the number of bytes} */
    public int length() {
        return length;
    }

    /** {@return the byte at this index, from 0 to 255; 0 behind the end} */
    public int at(int index) {
        return index < length ? content[index] & 0xff : 0;
    }

    /** Replaces the bytes from this index on. If the string is too short, it grows, with zeros before the index. */
    public void put(int index, Bytes part) {
        grow(index + part.length());
        System.arraycopy(part.array(), 0, content, index, part.length());
    }

    /** Makes the string at least this long, with zeros at its end, and ready for a change. */
    private void grow(int least) {
        if (least > content.length) {
            content = Arrays.copyOf(content, least + Math.min(least, MOST_FREE_BYTES));
        } else if (isShared) {
            content = content.clone();
        }
        length = Math.max(length, least);
        isShared = false;
        isRaw = true;
    }

    /**
     * Returns some bits as a number without a sign. The first bit is the highest bit of the first byte. Bits behind the end are 0.
     *
     * @param count up to 64
     */
    public long bits(long offset, int count) {
        long bits = 0;
        for (long i = offset; i < offset + count; i++) {
            bits = bits << 1 | (at((int) (i >> 3)) >> highestFirst(i) & 1);
        }
        return bits;
    }

    /** Replaces some bits by the lowest bits of a number. */
    public void putBits(long offset, int count, long bits) {
        grow((int) ((offset + count - 1) >> 3) + 1);
        for (int i = 0; i < count; i++) {
            long place = offset + count - 1 - i;
            int mask = 1 << highestFirst(place);
            int index = (int) (place >> 3);
            content[index] = (byte) ((bits >> i & 1) == 0 ? content[index] & ~mask : content[index] | mask);
        }
    }

    private static int highestFirst(long offset) {
        return 7 - (int) (offset & 7);
    }

    @Override
    public String typeName() {
        return "string";
    }

    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public long memoryBytes() {
        return length;
    }

    @Override
    public long heapBytes() {
        return EMPTY_HEAP_BYTES + HeapCost.ofArray(content.length);
    }

    @Override
    public Value copy() {
        return new StringValue(bytes());
    }

    @Override
    public List<List<Bytes>> toCommands(Bytes key) {
        return List.of(List.of(SET, key, bytes()));
    }

    @Override
    public String encoding() {
        if (isRaw || length > LONGEST_EMBEDDED) {
            return "raw";
        }
        return Numbers.whole(bytes()).isPresent() ? "int" : "embstr";
    }

    @Override
    public int references() {
        // A real server shares one object for each of the integers from 0 to 9999.
        boolean isShared = encoding().equals("int") && length <= 4 && at(0) != '-';
        return isShared ? Integer.MAX_VALUE : 1;
    }
}

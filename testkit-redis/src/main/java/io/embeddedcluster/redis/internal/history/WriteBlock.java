package io.embeddedcluster.redis.internal.history;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Some acknowledged writes of one node, packed into bytes. A usual write needs 9 bytes beside its key. As objects, it would need as much heap as
 * the data that it has written.
 *
 * <p>Threading: one thread at a time.
 */
final class WriteBlock {

    private static final int FULL_BYTES = 16 << 10;

    /** A number has 7 bits in each byte. */
    private static final int MOST_NUMBER_BYTES = 10;

    private final List<Branch> branches = new ArrayList<>(1);
    private final List<String> commands = new ArrayList<>(1);
    private byte[] content = new byte[64];
    private int length;
    private int count;

    // A write stores the differences to these numbers of the write before it.
    private long lastChange;
    private long lastOffset;
    private long lastMillis;

    void add(AcknowledgedWrite write) {
        putIndex(branches, write.position().branch());
        putIndex(commands, write.command());
        put(write.position().change() - lastChange);
        put(write.offset() - lastOffset);
        put(write.millis() - lastMillis);
        put(2L * write.database() + (write.isDurable() ? 1 : 0));
        lastChange = write.position().change();
        lastOffset = write.offset();
        lastMillis = write.millis();
        WrittenKeys keys = write.keys();
        put(keys.first());
        put(keys.changed(), keys.first());
        put(keys.deleted(), keys.first());
        count++;
        if (isFull()) {
            content = Arrays.copyOf(content, length);
        }
    }

    private <T> void putIndex(List<T> known, T value) {
        int index = known.indexOf(value);
        put(index < 0 ? known.size() : index);
        if (index < 0) {
            known.add(value);
        }
    }

    /** The number 0 stands for a list with only the first key. */
    private void put(List<Bytes> keys, Bytes first) {
        if (keys.size() == 1 && keys.getFirst().equals(first)) {
            put(0);
            return;
        }
        put(keys.size() + 1L);
        for (int i = 0; i < keys.size(); i++) {
            put(keys.get(i));
        }
    }

    private void put(Bytes key) {
        put(key.length());
        reserve(key.length());
        System.arraycopy(key.array(), 0, content, length, key.length());
        length += key.length();
    }

    private void put(long number) {
        reserve(MOST_NUMBER_BYTES);
        long rest = number;
        while (rest >>> 7 != 0) {
            content[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        content[length++] = (byte) rest;
    }

    private void reserve(int bytes) {
        if (content.length - length < bytes) {
            content = Arrays.copyOf(content, Math.max(length + bytes, 2 * length));
        }
    }

    boolean isFull() {
        return length >= FULL_BYTES;
    }

    int count() {
        return count;
    }

    int lengthBytes() {
        return length;
    }

    /** {@return the writes, oldest first} */
    List<AcknowledgedWrite> writes() {
        List<AcknowledgedWrite> writes = new ArrayList<>(count);
        ByteBuffer bytes = ByteBuffer.wrap(content, 0, length);
        long change = 0;
        long offset = 0;
        long millis = 0;
        while (bytes.hasRemaining()) {
            Branch branch = branches.get((int) number(bytes));
            String command = commands.get((int) number(bytes));
            change += number(bytes);
            offset += number(bytes);
            millis += number(bytes);
            int place = (int) number(bytes);
            Bytes first = key(bytes);
            WrittenKeys keys = new WrittenKeys(first, keys(bytes, first), keys(bytes, first));
            writes.add(new AcknowledgedWrite(
                    new Position(branch, change), command, keys, place / 2, offset, millis, place % 2 == 1));
        }
        return writes;
    }

    private static List<Bytes> keys(ByteBuffer bytes, Bytes first) {
        int size = (int) number(bytes) - 1;
        if (size < 0) {
            return List.of(first);
        }
        Bytes[] keys = new Bytes[size];
        Arrays.setAll(keys, _ -> key(bytes));
        return List.of(keys);
    }

    private static Bytes key(ByteBuffer bytes) {
        byte[] key = new byte[(int) number(bytes)];
        bytes.get(key);
        return Bytes.wrap(key);
    }

    private static long number(ByteBuffer bytes) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}

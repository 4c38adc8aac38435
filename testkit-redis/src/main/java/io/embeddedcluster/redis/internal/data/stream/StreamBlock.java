package io.embeddedcluster.redis.internal.data.stream;

import io.embeddedcluster.redis.internal.data.Packing;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Some neighbouring entries of a stream, which a real server keeps in one piece of memory. Clients notice the blocks, because {@code MAXLEN ~}
 * removes only whole ones. So this class counts the bytes that a real server would need. It does not contain the entries.
 */
final class StreamBlock {

    private static final int EMPTY_BYTES = 7;

    private final StreamId first;
    private final List<Bytes> names;
    private StreamId last;
    private int entries;
    private int deleted;
    private long bytes;

    /** Makes the block of an entry that has no place in the block before it. */
    StreamBlock(StreamEntry entry) {
        first = entry.id();
        last = first;
        names = names(entry.fields());
        bytes = EMPTY_BYTES + size(1) + size(0) + size(names.size()) + size(names) + size(0);
        add(entry);
    }

    private StreamBlock(StreamBlock other) {
        first = other.first;
        names = other.names;
        last = other.last;
        entries = other.entries;
        deleted = other.deleted;
        bytes = other.bytes;
    }

    StreamBlock copy() {
        return new StreamBlock(this);
    }

    /** {@return whether an entry with these fields can be added} */
    boolean hasPlaceFor(List<Bytes> fields, Packing.Limit limit) {
        long added = fields.stream().mapToLong(Bytes::length).sum();
        return (limit.bytes() == 0 || bytes + added < limit.bytes())
                && (limit.count() == 0 || entries + deleted < limit.count());
    }

    long bytes() {
        return bytes;
    }

    void add(StreamEntry entry) {
        entries++;
        last = entry.id();
        List<Bytes> fields = entry.fields();
        boolean hasSameNames = names(fields).equals(names);
        int parts = 3 + (hasSameNames ? names.size() : 1 + fields.size());
        bytes += size(0)
                + size(last.millis() - first.millis())
                + size(last.sequence() - first.sequence())
                + (hasSameNames ? size(values(fields)) : size(fields.size() / 2) + size(fields))
                + size(parts);
    }

    /** An entry of this block was deleted. Its bytes stay until the whole block is deleted. */
    void delete() {
        entries--;
        deleted++;
    }

    /** {@return the number of entries that are not deleted} */
    int entries() {
        return entries;
    }

    /** {@return the id of the last entry, which may be deleted} */
    StreamId last() {
        return last;
    }

    private static List<Bytes> names(List<Bytes> fields) {
        return everySecond(fields, 0);
    }

    private static List<Bytes> values(List<Bytes> fields) {
        return everySecond(fields, 1);
    }

    private static List<Bytes> everySecond(List<Bytes> fields, int from) {
        List<Bytes> chosen = new ArrayList<>();
        for (int i = from; i < fields.size(); i += 2) {
            chosen.add(fields.get(i));
        }
        return chosen;
    }

    private static long size(List<Bytes> texts) {
        return texts.stream().mapToLong(StreamBlock::size).sum();
    }

    private static long size(Bytes text) {
        OptionalLong number = Numbers.whole(text);
        if (number.isPresent()) {
            return size(number.getAsLong());
        }
        return withEnd(text.length() + (text.length() < 1 << 6 ? 1 : 2));
    }

    private static long size(long number) {
        if (number >= 0 && number < 1 << 7) {
            return withEnd(1);
        }
        int bits = Long.SIZE - Long.numberOfLeadingZeros(number < 0 ? ~number : number) + 1;
        return withEnd(bits <= 13 ? 2 : bits <= 16 ? 3 : bits <= 24 ? 4 : bits <= 32 ? 5 : 9);
    }

    /** {@return the size with the length at the end. Both are too small for long texts, but a block with such a text is full anyway} */
    private static long withEnd(long size) {
        return size + (size < 1 << 7 ? 1 : 2);
    }
}

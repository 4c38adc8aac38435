package io.embeddedcluster.redis.internal.command.string;

import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.wire.CommandException;

/**
 * The bits that {@code BITCOUNT} and {@code BITPOS} look at. If there are none, the last one is before the first one.
 *
 * @param first the index of the first bit
 * @param last the index of the last bit
 */
record BitRange(long first, long last) {

    /**
     * Reads the range of a request: the first and the last byte, or the first and the last bit. Negative numbers count from the end.
     *
     * @param index of the first argument of the range
     * @param bytes the length of the string
     */
    static BitRange of(Call call, int index, int bytes) {
        if (call.count() > index + 3) {
            throw CommandException.syntax();
        }
        long start = call.count() > index ? call.whole(index) : 0;
        boolean isBits = call.isWord(index + 2, "bit");
        if (call.count() > index + 2 && !isBits && !call.isWord(index + 2, "byte")) {
            throw CommandException.syntax();
        }
        long end = call.count() > index + 1 ? call.whole(index + 1) : -1;
        int unit = isBits ? 1 : Byte.SIZE;
        long length = (long) bytes * Byte.SIZE / unit;
        long first = Math.max(0, start < 0 ? start + length : start);
        long last = Math.min(length - 1, Math.max(0, end < 0 ? end + length : end));
        return first > last ? new BitRange(0, -1) : new BitRange(first * unit, (last + 1) * unit - 1);
    }

    /** {@return how many bits a loop can take at once: a whole byte if possible} */
    int step(long index) {
        return index % Byte.SIZE == 0 && index + Byte.SIZE - 1 <= last ? Byte.SIZE : 1;
    }
}

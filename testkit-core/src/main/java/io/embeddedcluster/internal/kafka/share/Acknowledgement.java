package io.embeddedcluster.internal.kafka.share;

import java.util.List;

/**
 * A range of records that a member acknowledges.
 *
 * @param lastOffset inclusive
 * @param types one type for the whole range, or one for each offset
 */
public record Acknowledgement(long firstOffset, long lastOffset, List<Byte> types) {

    static final byte GAP = 0;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;
    static final byte REJECT = 3;
    static final byte RENEW = 4;

    /** Returns whether the ranges of one partition ascend and have valid types. */
    public static boolean areWellFormed(List<Acknowledgement> ranges, boolean mayRenew) {
        long previousLast = -1;
        for (Acknowledgement range : ranges) {
            boolean hasTypes =
                    range.types.size() == 1 || range.types.size() - 1 == range.lastOffset - range.firstOffset;
            if (range.firstOffset > range.lastOffset
                    || range.firstOffset < previousLast
                    || !hasTypes
                    || range.types.stream().anyMatch(type -> type < GAP || type > (mayRenew ? RENEW : REJECT))) {
                return false;
            }
            previousLast = range.lastOffset;
        }
        return true;
    }

    byte typeAt(long offset) {
        return types.get(types.size() == 1 ? 0 : (int) (offset - firstOffset));
    }

    /** {@return the last of the successive offsets that have the same type as this offset} */
    long lastLike(long offset) {
        long last = types.size() == 1 ? lastOffset : offset;
        while (last < lastOffset && typeAt(last + 1) == typeAt(offset)) {
            last++;
        }
        return last;
    }
}

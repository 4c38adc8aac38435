package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.judge.operation.Fetched;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The offsets that some fetches have delivered. */
final class OffsetRanges {

    /** The end of each range, exclusive, by its first offset. Ranges neither overlap nor touch. */
    private final NavigableMap<Long, Long> ranges = new TreeMap<>();

    void add(Fetched fetch) {
        if (fetch.hasRecords()) {
            add(fetch.offset(), fetch.endOffset());
        }
    }

    /** @param endOffset exclusive */
    void add(long offset, long endOffset) {
        Map.Entry<Long, Long> before = ranges.floorEntry(offset);
        long first = before != null && before.getValue() >= offset ? before.getKey() : offset;
        long end = endOfRun(endOffset);
        ranges.subMap(first, end).clear();
        ranges.put(first, end);
    }

    /** {@return the first offset from this offset on that no fetch has delivered} */
    long endOfRun(long offset) {
        Map.Entry<Long, Long> range = ranges.floorEntry(offset);
        return range == null ? offset : Math.max(offset, range.getValue());
    }

    /** {@return the first offset after an undelivered offset that a fetch has delivered; the largest long if there is none} */
    long endOfGap(long offset) {
        return Objects.requireNonNullElse(ranges.higherKey(offset), Long.MAX_VALUE);
    }
}

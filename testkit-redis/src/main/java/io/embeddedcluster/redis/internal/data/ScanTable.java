package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The keys of a map in the buckets of a hash table, for scans. As in Redis, a scan shows each key that is there from its beginning to its end.
 * It may show a key that was added meanwhile, and may show a key again if the table has shrunk. A page can be empty.
 */
final class ScanTable {

    private static final long RANK_END = 1L << Integer.SIZE;
    private static final int LEAST_BUCKETS = 4;

    /** A table shrinks if it has this many buckets for each key. A page looks at this many buckets for each wanted key. */
    private static final int SPARSENESS = 10;

    private final HashOrder order;
    private final NavigableSet<Ranked> keys = new TreeSet<>();
    private long bucketCount = LEAST_BUCKETS;

    ScanTable(HashOrder order) {
        this.order = order;
    }

    void add(Bytes key) {
        keys.add(new Ranked(order.rank(key), key));
    }

    void remove(Bytes key) {
        keys.remove(new Ranked(order.rank(key), key));
    }

    /** The cursor is the first rank of the next bucket, with its bits reversed, so that it is a small number. */
    ScannableMap.Page scan(long cursor, long count) {
        resize();
        long width = RANK_END / bucketCount;
        long rank = Integer.toUnsignedLong(Integer.reverse((int) cursor)) & -width;
        List<Bytes> page = new ArrayList<>();
        for (long visited = 0; rank < RANK_END && page.size() < count && visited / SPARSENESS < count; visited++) {
            keys.subSet(new Ranked(rank, Bytes.EMPTY), new Ranked(rank + width, Bytes.EMPTY))
                    .forEach(ranked -> page.add(ranked.key));
            rank += width;
        }
        return new ScannableMap.Page(Integer.toUnsignedLong(Integer.reverse((int) rank)), page);
    }

    private void resize() {
        if ((long) keys.size() * SPARSENESS < bucketCount) {
            bucketCount = LEAST_BUCKETS;
        }
        while (bucketCount < keys.size()) {
            bucketCount *= 2;
        }
    }

    private record Ranked(long rank, Bytes key) implements Comparable<Ranked> {

        @Override
        public int compareTo(Ranked other) {
            return rank == other.rank ? key.compareTo(other.key) : Long.compare(rank, other.rank);
        }
    }
}

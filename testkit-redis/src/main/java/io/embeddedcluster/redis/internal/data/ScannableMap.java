package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A hash map that can also choose a random key, and show its keys page by page while they change.
 *
 * <p>A test can have millions of keys, so the map has no object for an entry. The entries stand without gaps in parallel arrays, and each bucket is
 * a chain of indexes.
 */
public final class ScannableMap<V> {

    private static final int NONE = -1;
    private static final int LEAST_BUCKETS = 4;
    private static final long RANK_END = 1L << Integer.SIZE;

    /** The table shrinks if it has this many buckets for each key. A page looks at this many buckets for each wanted key. */
    private static final int SPARSENESS = 10;

    /** The heap for a small map, and for the places of one entry with their spare room. */
    static final int EMPTY_HEAP_BYTES = 200;

    static final int ENTRY_HEAP_BYTES = 36;

    private byte[][] keys = {};
    private Object[] values = {};
    private int[] hashes = {};

    /** The next entry in the same bucket. */
    private int[] followers = {};

    /** The first entry of each bucket. The buckets divide the ranks of the order evenly. */
    private int[] buckets = {NONE, NONE, NONE, NONE};

    private HashOrder order = HashOrder.FIXED;
    private int size;
    private long keyHeapBytes;

    public @Nullable V get(Bytes key) {
        int index = size == 0 ? NONE : indexOf(key, key.spreadHash());
        return index == NONE ? null : value(index);
    }

    /** Gives a key this value, and returns its former value. */
    public @Nullable V put(Bytes key, V value) {
        int hash = key.spreadHash();
        int index = indexOf(key, hash);
        if (index != NONE) {
            V former = value(index);
            values[index] = value;
            return former;
        }
        if (size == keys.length) {
            // With its header, a large array then fills whole regions of the heap.
            setCapacity(size < 4 ? size + 2 : Integer.highestOneBit(size + 4) * 2 - 4);
        }
        keys[size] = key.array();
        values[size] = value;
        hashes[size] = hash;
        link(size++);
        keyHeapBytes += HeapCost.ofArray(key.length());
        if (size > buckets.length) {
            rehash();
        }
        return null;
    }

    /** Removes a key, and returns its value. The last entry takes its place. */
    public @Nullable V remove(Bytes key) {
        int index = size == 0 ? NONE : indexOf(key, key.spreadHash());
        if (index == NONE) {
            return null;
        }
        V removed = value(index);
        redirect(index, followers[index]);
        int last = --size;
        if (index != last) {
            redirect(last, index);
            keys[index] = keys[last];
            values[index] = values[last];
            hashes[index] = hashes[last];
            followers[index] = followers[last];
        }
        keys[last] = null;
        values[last] = null;
        keyHeapBytes -= HeapCost.ofArray(key.length());
        if (buckets.length > LEAST_BUCKETS && (long) size * SPARSENESS < buckets.length) {
            setCapacity(size);
            rehash();
        }
        return removed;
    }

    private int indexOf(Bytes key, int hash) {
        int index = buckets[bucket(hash)];
        while (index != NONE && !(hashes[index] == hash && Arrays.equals(keys[index], key.array()))) {
            index = followers[index];
        }
        return index;
    }

    private int bucket(int hash) {
        return (int) ((order.rank(hash) * buckets.length) >>> Integer.SIZE);
    }

    private void link(int index) {
        int bucket = bucket(hashes[index]);
        followers[index] = buckets[bucket];
        buckets[bucket] = index;
    }

    /** Lets the link to an entry lead to another entry. */
    private void redirect(int index, int target) {
        int bucket = bucket(hashes[index]);
        int before = buckets[bucket];
        if (before == index) {
            buckets[bucket] = target;
            return;
        }
        while (followers[before] != index) {
            before = followers[before];
        }
        followers[before] = target;
    }

    private void setCapacity(int capacity) {
        keys = Arrays.copyOf(keys, capacity);
        values = Arrays.copyOf(values, capacity);
        hashes = Arrays.copyOf(hashes, capacity);
        followers = Arrays.copyOf(followers, capacity);
    }

    private void rehash() {
        buckets = new int[Math.max(LEAST_BUCKETS, Integer.highestOneBit(Math.max(1, size - 1)) * 2)];
        Arrays.fill(buckets, NONE);
        for (int index = 0; index < size; index++) {
            link(index);
        }
    }

    @SuppressWarnings("unchecked") // only put fills the array
    private V value(int index) {
        return (V) values[index];
    }

    /** {@return the key of an entry} A removal changes only the index of the last entry. */
    Bytes key(int index) {
        return Bytes.wrap(keys[index]);
    }

    public int size() {
        return size;
    }

    /** {@return about how many bytes of the heap the map needs with its keys, but without its values} */
    long heapBytes() {
        return EMPTY_HEAP_BYTES + keyHeapBytes + (long) size * ENTRY_HEAP_BYTES;
    }

    /** {@return all keys} */
    public List<Bytes> keys() {
        List<Bytes> all = new ArrayList<>(size);
        forEach((key, _) -> all.add(key));
        return all;
    }

    /** Shows each key with its value. The action must not change the map. */
    void forEach(BiConsumer<Bytes, V> action) {
        for (int index = 0; index < size; index++) {
            action.accept(key(index), value(index));
        }
    }

    /** {@return one of the keys; empty if there is none} */
    public Optional<Bytes> randomKey(RandomGenerator random) {
        return size == 0 ? Optional.empty() : Optional.of(key(random.nextInt(size)));
    }

    /** {@return so many different keys; there must be enough} The shuffle remembers only the indexes that it has exchanged. */
    public List<Bytes> randomKeys(RandomGenerator random, int count) {
        Map<Integer, Integer> exchanged = new LinkedHashMap<>();
        List<Bytes> chosen = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int other = i + random.nextInt(size - i);
            chosen.add(key(exchanged.getOrDefault(other, other)));
            exchanged.put(other, exchanged.getOrDefault(i, i));
            exchanged.remove(i);
        }
        return chosen;
    }

    /**
     * Returns the next keys of a scan. As in Redis, a scan shows each key that is there from its beginning to its end. It may show a key that was
     * added meanwhile, and may show a key again if the table has shrunk. A page can be empty.
     *
     * @param cursor 0 for a new scan, or the cursor of the last page. It is the first rank of the next bucket, with its bits reversed, so that it is
     *     a small number
     * @param count about how many keys the page has
     * @param wanted the same for all scans of this map
     */
    public Page scan(long cursor, long count, HashOrder wanted) {
        if (!order.equals(wanted)) {
            order = wanted;
            rehash();
        }
        long width = RANK_END / buckets.length;
        int bucket = (int) (Integer.toUnsignedLong(Integer.reverse((int) cursor)) / width);
        List<Bytes> page = new ArrayList<>();
        for (long seen = 0; bucket < buckets.length && page.size() < count && seen / SPARSENESS < count; seen++) {
            for (int index = buckets[bucket++]; index != NONE; index = followers[index]) {
                page.add(key(index));
            }
        }
        return new Page(Integer.toUnsignedLong(Integer.reverse((int) (bucket * width))), order.of(page));
    }

    /**
     * Some keys of a scan.
     *
     * @param cursor for the next page; 0 if this is the last page
     */
    public record Page(long cursor, List<Bytes> keys) {}
}

package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A hash map that can also choose a random key, and show its keys page by page while they change. */
public final class ScannableMap<V> {

    private final Map<Bytes, Place<V>> places = new HashMap<>();
    private final List<Place<V>> list = new ArrayList<>();

    /** Exists from the first scan on, because most maps are never scanned. */
    private @Nullable ScanTable table;

    public @Nullable V get(Bytes key) {
        Place<V> place = places.get(key);
        return place == null ? null : place.value;
    }

    /** Gives a key this value. */
    public void put(Bytes key, V value) {
        Place<V> present = places.get(key);
        if (present != null) {
            present.value = value;
            return;
        }
        Place<V> added = new Place<>(key, value, list.size());
        places.put(key, added);
        list.add(added);
        if (table != null) {
            table.add(key);
        }
    }

    /** Removes a key, and returns whether it was there. */
    public boolean remove(Bytes key) {
        Place<V> removed = places.remove(key);
        if (removed == null) {
            return false;
        }
        if (table != null) {
            table.remove(key);
        }
        Place<V> last = list.remove(list.size() - 1);
        if (last != removed) {
            last.index = removed.index;
            list.set(last.index, last);
        }
        return true;
    }

    public int size() {
        return list.size();
    }

    /** Removes all keys. */
    public void clear() {
        places.clear();
        list.clear();
        table = null;
    }

    /** {@return all keys} */
    public List<Bytes> keys() {
        return list.stream().map(place -> place.key).toList();
    }

    /** {@return one of the keys; empty if there is none} */
    public Optional<Bytes> randomKey(RandomGenerator random) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list.get(random.nextInt(list.size())).key);
    }

    /** {@return so many different keys; there must be enough} */
    public List<Bytes> randomKeys(RandomGenerator random, int count) {
        List<Bytes> keys = new ArrayList<>(keys());
        for (int i = 0; i < count; i++) {
            Collections.swap(keys, i, i + random.nextInt(keys.size() - i));
        }
        return keys.subList(0, count);
    }

    /**
     * Returns the next keys of a scan, by the rules of {@link ScanTable}.
     *
     * @param cursor 0 for a new scan, or the cursor of the last page
     * @param count about how many keys the page has
     * @param order the same for all scans of this map
     */
    public Page scan(long cursor, long count, HashOrder order) {
        ScanTable present = table;
        if (present == null) {
            present = new ScanTable(order);
            keys().forEach(present::add);
            table = present;
        }
        return present.scan(cursor, count);
    }

    /**
     * Some keys of a scan.
     *
     * @param cursor for the next page; 0 if this is the last page
     */
    public record Page(long cursor, List<Bytes> keys) {}

    private static final class Place<V> {

        private final Bytes key;
        private V value;
        private int index;

        Place(Bytes key, V value, int index) {
            this.key = key;
            this.value = value;
            this.index = index;
        }
    }
}

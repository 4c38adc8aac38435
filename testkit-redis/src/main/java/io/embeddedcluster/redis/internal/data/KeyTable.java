package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The entries of one database, with the sums and indexes that answer questions about all keys without a visit to each key. */
final class KeyTable {

    final ScannableMap<KeyEntry> entries = new ScannableMap<>();
    final ExpiringKeys expiring = new ExpiringKeys();
    final Set<Bytes> withExpiringFields = new LinkedHashSet<>();

    /** The keys of each slot. This index exists from the first question about a slot on, because most tests move no slot. */
    private final Map<Integer, ScannableMap<Boolean>> bySlot = new TreeMap<>();

    private @Nullable ToIntFunction<Bytes> slotOfKey;
    private @Nullable Bytes lastKey;
    private @Nullable KeyEntry lastEntry;
    private long memoryBytes;
    private long valueHeapBytes;

    /** One request looks up the same key several times, so the table remembers the last answer. */
    @SuppressWarnings("ReferenceEquality") // the same object is the same key, and costs no comparison
    @Nullable
    KeyEntry get(Bytes key) {
        if (key != lastKey) {
            remember(key, entries.get(key));
        }
        return lastEntry;
    }

    private void remember(Bytes key, @Nullable KeyEntry entry) {
        lastKey = key;
        lastEntry = entry;
    }

    /** Gives a key this entry, and returns its former entry. */
    @Nullable
    KeyEntry put(Bytes key, KeyEntry entry, long expiryMillis) {
        KeyEntry former = entries.put(key, entry);
        remember(key, entry);
        count(key, entry, 1);
        if (former != null) {
            count(key, former, -1);
        } else if (slotOfKey != null) {
            index(key, slotOfKey);
        }
        if (expiryMillis != KeyEntry.NEVER || (former != null && former.hasExpiry)) {
            setExpiry(key, entry, expiryMillis);
        }
        return former;
    }

    /** @param millis since 1970, or {@link KeyEntry#NEVER} */
    void setExpiry(Bytes key, KeyEntry entry, long millis) {
        entry.hasExpiry = millis != KeyEntry.NEVER;
        expiring.set(key, millis);
    }

    /** {@return when a key expires, in milliseconds since 1970, or {@link KeyEntry#NEVER}} */
    long expiry(Bytes key, KeyEntry entry) {
        Long millis = entry.hasExpiry ? expiring.expiries.get(key) : null;
        return millis == null ? KeyEntry.NEVER : millis;
    }

    /** Gives the entry of a key another value, or measures its value again. */
    void setValue(Bytes key, KeyEntry entry, Value value) {
        count(key, entry, -1);
        entry.setValue(value);
        count(key, entry, 1);
    }

    void remove(Bytes key) {
        KeyEntry entry = entries.remove(key);
        remember(key, null);
        if (entry == null) {
            return;
        }
        count(key, entry, -1);
        withExpiringFields.remove(key);
        expiring.set(key, KeyEntry.NEVER);
        if (slotOfKey != null) {
            bySlot.computeIfPresent(
                    slotOfKey.applyAsInt(key), (_, keys) -> keys.remove(key) != null && keys.size() == 0 ? null : keys);
        }
    }

    private void count(Bytes key, KeyEntry entry, int sign) {
        memoryBytes += sign * (Keyspace.KEY_OVERHEAD_BYTES + key.length() + entry.memoryBytes());
        valueHeapBytes += sign * entry.heapBytes();
        if (sign > 0 && entry.hashWithExpiries() != null) {
            withExpiringFields.add(key);
        }
    }

    private void index(Bytes key, ToIntFunction<Bytes> slots) {
        bySlot.computeIfAbsent(slots.applyAsInt(key), _ -> new ScannableMap<>()).put(key, true);
    }

    /** @param slots the same function for all calls */
    ScannableMap<Boolean> keysOf(int slot, ToIntFunction<Bytes> slots) {
        if (slotOfKey == null) {
            slotOfKey = slots;
            entries.forEach((key, _) -> index(key, slots));
        }
        ScannableMap<Boolean> keys = bySlot.get(slot);
        return keys == null ? new ScannableMap<>() : keys;
    }

    long memoryBytes() {
        return memoryBytes;
    }

    long heapBytes() {
        long indexBytes = slotOfKey == null
                ? 0
                : (long) bySlot.size() * ScannableMap.EMPTY_HEAP_BYTES
                        + (long) entries.size() * ScannableMap.ENTRY_HEAP_BYTES;
        return entries.heapBytes() + valueHeapBytes + expiring.heapBytes() + indexBytes;
    }
}

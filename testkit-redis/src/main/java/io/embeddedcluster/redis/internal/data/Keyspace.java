package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one database.
 *
 * <p>A key whose time is over is invisible at once. The database deletes it when a command asks for it, or in {@link #deleteExpired}. A replica
 * only hides such keys, because its master tells it when to delete them.
 */
public final class Keyspace {

    private static final long NEVER = KeyEntry.NEVER;

    /** About what a real server needs for a key beside its name and its value. */
    static final long KEY_OVERHEAD_BYTES = 56;

    /** After so many random keys whose time was over, a replica answers such a key. */
    private static final int MOST_RANDOM_KEYS = 100;

    /** As in Redis: the size of a sample of keys with an expiry, and the share of expired keys above which another sample follows. */
    private static final int SAMPLE_KEYS = 20;

    private static final int TOLERATED_PERCENT = 10;

    /** Redis limits the time for the samples of one call instead. */
    private static final int MOST_SAMPLES = 500;

    private KeyTable table = new KeyTable();
    private final KeyspaceListener listener;
    private Packing packing = Packing.USUAL;

    private long expiryCursor;
    private long nowMillis;
    private boolean isReplica;
    private boolean isObeying;
    private boolean isTouching = true;

    /** Makes an empty database. */
    public Keyspace(KeyspaceListener listener) {
        this.listener = listener;
    }

    /** Sets the time of the next command, in milliseconds since 1970. A command, a transaction and a script each see one time. */
    public void setTime(long millis) {
        nowMillis = millis;
    }

    /** {@return the time that the present command sees, in milliseconds since 1970} */
    public long nowMillis() {
        return nowMillis;
    }

    public Packing packing() {
        return packing;
    }

    public void setPacking(Packing limits) {
        packing = limits;
    }

    /** Sets whether the database leaves it to a master to delete keys whose time is over. */
    public void setReplica(boolean isReplica) {
        this.isReplica = isReplica;
    }

    /**
     * Sets whether the next commands repeat changes that another run or another server has made. No key expires for them, because it had not
     * expired when the commands ran first.
     */
    public void setObeying(boolean isObeying) {
        this.isObeying = isObeying;
    }

    public boolean isObeying() {
        return isObeying;
    }

    /**
     * Must be called before a command allocates much more than its request has.
     *
     * @throws CommandException if the heap has no room for so many bytes of new data
     */
    public void requireRoom(long bytes) {
        if (!isObeying) {
            listener.requireRoom(bytes);
        }
    }

    /** Sets whether the next commands count as a use of their keys. */
    public void setTouching(boolean isTouching) {
        this.isTouching = isTouching;
    }

    /** {@return the value of a key} This does not count as a use of the key. */
    public Optional<Value> find(Bytes key) {
        return Optional.ofNullable(live(key)).map(KeyEntry::value);
    }

    /**
     * Returns the value of a key.
     *
     * @throws CommandException if the value has another type
     */
    public <T extends Value> Optional<T> find(Bytes key, Class<T> type) {
        KeyEntry entry = live(key);
        if (entry == null) {
            return Optional.empty();
        }
        Value value = entry.value();
        if (!type.isInstance(value)) {
            throw CommandException.wrongType();
        }
        if (isTouching) {
            entry.use(nowMillis);
        }
        return Optional.of(type.cast(value));
    }

    /**
     * Returns the value of a key, for a change. If the key is missing, it gets a new value.
     *
     * @throws CommandException if the value has another type
     */
    public <T extends Value> T findOrAdd(Bytes key, Class<T> type, Supplier<T> added) {
        if (find(key, type).isEmpty()) {
            store(key, added.get(), NEVER);
        }
        return type.cast(Objects.requireNonNull(table.get(key)).valueForChange());
    }

    /** Gives a key this value. The key then never expires. */
    public void put(Bytes key, Value value) {
        store(key, value, NEVER);
        if (value.isEmpty()) {
            table.remove(key);
        }
        listener.changed(key);
    }

    /** Gives a key this value. The key keeps its expiry. */
    public void replace(Bytes key, Value value) {
        KeyEntry present = live(key);
        if (present == null) {
            put(key, value);
        } else {
            changed(key, present, value);
        }
    }

    /** Must be called after a value was changed in place. Deletes the key if the value is empty. */
    public void changed(Bytes key) {
        KeyEntry entry = table.get(key);
        if (entry == null) {
            listener.changed(key);
        } else {
            changed(key, entry, entry.value());
        }
    }

    private void changed(Bytes key, KeyEntry entry, Value value) {
        measure(key, entry, value);
        listener.changed(key);
    }

    /** Moves the value and the expiry of a key to another key, which can be in another database. */
    public void move(Bytes key, Keyspace target, Bytes targetKey) {
        KeyEntry entry = live(key);
        if (entry != null) {
            long expiryMillis = table.expiry(key, entry);
            remove(key);
            target.add(targetKey, entry.value(), expiryMillis);
        }
    }

    /** Gives another key, which can be in another database, a copy of the value and the expiry of a key. */
    public void copy(Bytes key, Keyspace target, Bytes targetKey) {
        KeyEntry entry = live(key);
        if (entry != null) {
            target.add(targetKey, entry.value().copy(), table.expiry(key, entry));
        }
    }

    private void add(Bytes key, Value value, long expiryMillis) {
        store(key, value, expiryMillis);
        listener.changed(key);
    }

    /** Exchanges all keys with another database. */
    public void swap(Keyspace other) {
        KeyTable own = table;
        table = other.table;
        other.table = own;
        for (Bytes key : own.entries.keys()) {
            listener.changed(key);
            other.listener.changed(key);
        }
        for (Bytes key : table.entries.keys()) {
            listener.changed(key);
            other.listener.changed(key);
        }
    }

    /** Lets the clients that wait for a key try again, although the key counts as unchanged. */
    public void wake(Bytes key) {
        listener.wake(key);
    }

    /** Deletes a key, and returns whether it existed. */
    public boolean remove(Bytes key) {
        if (live(key) == null) {
            return false;
        }
        table.remove(key);
        listener.changed(key);
        return true;
    }

    /** Deletes a key because the memory is full. */
    public void evict(Bytes key) {
        table.remove(key);
        listener.evicted(key);
    }

    /** Deletes all keys. */
    public void clear() {
        KeyTable former = table;
        table = new KeyTable();
        former.entries.forEach((key, _) -> listener.changed(key));
    }

    /** {@return when a key expires, in milliseconds since 1970; empty if it never expires or does not exist} */
    public OptionalLong expiry(Bytes key) {
        KeyEntry entry = live(key);
        return entry == null ? OptionalLong.empty() : expiry(key, entry);
    }

    private OptionalLong expiry(Bytes key, KeyEntry entry) {
        return entry.hasExpiry ? OptionalLong.of(table.expiry(key, entry)) : OptionalLong.empty();
    }

    /** Lets an existing key expire at this time, in milliseconds since 1970. */
    public void expireAt(Bytes key, long millis) {
        setExpiry(key, millis);
    }

    /** {@return whether a key that expires at this time must be deleted at once; a replica waits for its master} */
    public boolean isOver(long expiryMillis) {
        return !isReplica && !isObeying && expiryMillis <= nowMillis;
    }

    /** Lets an existing key live forever. */
    public void persist(Bytes key) {
        setExpiry(key, NEVER);
    }

    private void setExpiry(Bytes key, long millis) {
        KeyEntry entry = live(key);
        if (entry != null) {
            table.setExpiry(key, entry, millis);
            listener.changed(key);
        }
    }

    /** The key counts as used now. Returns whether it exists. */
    public boolean touch(Bytes key) {
        KeyEntry entry = live(key);
        if (entry != null) {
            entry.use(nowMillis);
        }
        return entry != null;
    }

    /** {@return how long no command has used the value of a key; 0 if the key is missing} */
    public long idleMillis(Bytes key) {
        KeyEntry entry = live(key);
        return entry == null ? 0 : nowMillis - entry.lastUseMillis;
    }

    /** Sets for how long no command has used the value of an existing key. */
    public void setIdle(Bytes key, long millis) {
        KeyEntry entry = live(key);
        if (entry != null) {
            entry.lastUseMillis = nowMillis - millis;
        }
    }

    /** {@return the logarithmic counter of the uses of a key, from 0 to 255} */
    public long frequency(Bytes key) {
        KeyEntry entry = live(key);
        return entry == null ? 0 : Math.round(entry.frequencyAt(nowMillis));
    }

    public void setFrequency(Bytes key, long frequency) {
        KeyEntry entry = live(key);
        if (entry != null) {
            entry.frequency = (float) frequency;
        }
    }

    /** {@return about how many bytes a real server needs for all keys} */
    public long memoryBytes() {
        return table.memoryBytes();
    }

    /** {@return about how many bytes of the heap all keys need} */
    public long heapBytes() {
        return table.heapBytes();
    }

    /** {@return about how many bytes of the heap the value of a key needs; 0 if the key is missing} */
    public long heapBytes(Bytes key) {
        KeyEntry entry = table.get(key);
        return entry == null ? 0 : entry.heapBytes();
    }

    /** {@return the number of keys with an expiry, with those that have expired and are not deleted yet} */
    public int expiringCount() {
        return table.expiring.expiries.size();
    }

    /** {@return how long the keys with an expiry still live on average, in milliseconds} */
    public long averageLifeMillis() {
        return Math.max(0, table.expiring.averageMillis() - nowMillis);
    }

    /** {@return about how many bytes a real server needs for one key} */
    public static long memoryBytes(Bytes key, Value value) {
        return KEY_OVERHEAD_BYTES + key.length() + value.memoryBytes();
    }

    /** {@return any key, or any key with an expiry; its time can be over} */
    public Optional<Bytes> sample(RandomGenerator random, boolean needsExpiry) {
        return (needsExpiry ? table.expiring.expiries : table.entries).randomKey(random);
    }

    /** {@return the keys whose time is not over, in no useful order} */
    public List<Bytes> keys() {
        return table.entries.keys().stream().filter(key -> live(key) != null).toList();
    }

    /**
     * Returns some keys of one slot whose time is not over.
     *
     * @param slots the same function for all calls
     */
    public List<Bytes> keysOf(int slot, long most, ToIntFunction<Bytes> slots) {
        ScannableMap<Boolean> all = table.keysOf(slot, slots);
        List<Bytes> found = new ArrayList<>();
        for (int index = all.size() - 1; index >= 0 && found.size() < most; index--) {
            Bytes key = all.key(index);
            if (live(key) != null) {
                found.add(key);
            }
        }
        return found.reversed();
    }

    /** {@return the number of keys in one slot, with those that have expired and are not deleted yet} */
    public int sizeOf(int slot, ToIntFunction<Bytes> slots) {
        return table.keysOf(slot, slots).size();
    }

    /** Shows each key with its value and its expiry, also if its time is over. The action must not change the database. */
    public void forEach(KeyAction action) {
        table.entries.forEach((key, entry) -> action.accept(key, entry.value(), expiry(key, entry)));
    }

    /** {@return the next keys of a scan, as in {@link ScannableMap#scan}. The time of some of them can be over} */
    public ScannableMap.Page scan(long cursor, long count, HashOrder order) {
        return table.entries.scan(cursor, count, order);
    }

    /** {@return one of the keys; empty if there is none} */
    public Optional<Bytes> randomKey(RandomGenerator random) {
        Optional<Bytes> key = table.entries.randomKey(random);
        for (int i = 1; key.isPresent() && live(key.get()) == null && (!isReplica || i < MOST_RANDOM_KEYS); i++) {
            key = table.entries.randomKey(random);
        }
        return key;
    }

    /** {@return the keys that the database does not have; deletes no key whose time is over} */
    public List<Bytes> missing(List<Bytes> keys) {
        List<Bytes> missing = new ArrayList<>(0);
        for (int i = 0; i < keys.size(); i++) {
            if (table.get(keys.get(i)) == null) {
                missing.add(keys.get(i));
            }
        }
        return missing.isEmpty() ? List.of() : missing;
    }

    /** {@return the number of keys, with those that have expired and are not deleted yet} */
    public int size() {
        return table.entries.size();
    }

    /** Deletes the expired keys of a few samples. So among many keys that live long, an expired key can stay for minutes, as in Redis. */
    public void deleteExpired(HashOrder order) {
        if (!isReplica && !table.withExpiringFields.isEmpty()) {
            List.copyOf(table.withExpiringFields).forEach(this::live);
        }
        for (int sample = 0; sample < MOST_SAMPLES && !isReplica && expiringCount() > 0; sample++) {
            ScannableMap.Page page = table.expiring.expiries.scan(expiryCursor, SAMPLE_KEYS, order);
            expiryCursor = page.cursor();
            long expiredCount =
                    page.keys().stream().filter(key -> live(key) == null).count();
            if (!page.keys().isEmpty()
                    && expiredCount * 100
                            <= (long) TOLERATED_PERCENT * page.keys().size()) {
                return;
            }
        }
    }

    private void store(Bytes key, Value value, long expiryMillis) {
        value.pack(packing);
        KeyEntry entry = new KeyEntry(value, nowMillis);

        KeyEntry former = table.put(key, entry, expiryMillis);
        if (former == null) {
            listener.added(key);
        } else {
            entry.frequency = (float) former.frequencyAt(nowMillis);
            entry.use(nowMillis);
        }
    }

    /** Deletes the key if the value is empty. */
    private void measure(Bytes key, KeyEntry entry, Value value) {
        if (value.isEmpty()) {
            table.remove(key);
        } else {
            value.pack(packing);
            table.setValue(key, entry, value);
        }
    }

    /** {@return the entry of a key whose time is not over} */
    private @Nullable KeyEntry live(Bytes key) {
        KeyEntry entry = table.get(key);
        if (entry == null || isObeying) {
            return entry;
        }
        if (!entry.hasExpiry || table.expiry(key, entry) > nowMillis) {
            HashValue hash = entry.hashWithExpiries();
            return hash == null ? entry : withoutExpiredFields(key, entry, hash);
        }
        if (!isReplica) {
            table.remove(key);
            listener.expired(key);
        }
        return null;
    }

    /** A replica shows a copy, because only its master deletes the fields. */
    private @Nullable KeyEntry withoutExpiredFields(Bytes key, KeyEntry entry, HashValue hash) {
        List<Bytes> expired = hash.expiredFields(nowMillis);
        if (expired.isEmpty()) {
            return entry;
        }
        HashValue rest = isReplica ? hash.copy() : hash;
        expired.forEach(rest::remove);
        if (isReplica) {
            KeyEntry shown = new KeyEntry(rest, nowMillis);
            shown.hasExpiry = entry.hasExpiry;
            return rest.isEmpty() ? null : shown;
        }
        measure(key, entry, rest);
        listener.fieldsExpired(key, expired, rest.isEmpty());
        return table.get(key);
    }

    /** Receives one key of a database. */
    @FunctionalInterface
    public interface KeyAction {

        /** Takes a key with its expiry in milliseconds since 1970, which is empty if the key never expires. */
        void accept(Bytes key, Value value, OptionalLong expiryMillis);
    }
}

package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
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
    private static final long KEY_OVERHEAD_BYTES = 56;

    /** After so many random keys whose time was over, a replica answers such a key. */
    private static final int MOST_RANDOM_KEYS = 100;

    /** As in Redis: the size of a sample of keys with an expiry, and the share of expired keys above which another sample follows. */
    private static final int SAMPLE_KEYS = 20;

    private static final int TOLERATED_PERCENT = 10;

    /** Redis limits the time for the samples of one call instead. */
    private static final int MOST_SAMPLES = 500;

    private ScannableMap<KeyEntry> entries = new ScannableMap<>();
    private ScannableMap<KeyEntry> expiring = new ScannableMap<>();
    private Set<Bytes> withExpiringFields = new LinkedHashSet<>();
    private final KeyspaceListener listener;
    private Packing packing = Packing.USUAL;
    private long memoryBytes;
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

    /** Sets whether the next commands count as a use of their keys. */
    public void setTouching(boolean isTouching) {
        this.isTouching = isTouching;
    }

    /** {@return the value of a key} This does not count as a use of the key. */
    public Optional<Value> find(Bytes key) {
        return Optional.ofNullable(live(key)).map(entry -> entry.value);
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
        if (!type.isInstance(entry.value)) {
            throw CommandException.wrongType();
        }
        if (isTouching) {
            entry.use(nowMillis);
        }
        return Optional.of(type.cast(entry.value));
    }

    /**
     * Returns the value of a key, for a change. If the key is missing, it gets a new value.
     *
     * @throws CommandException if the value has another type
     */
    public <T extends Value> T findOrAdd(Bytes key, Class<T> type, Supplier<T> added) {
        return find(key, type).orElseGet(() -> {
            T value = added.get();
            store(key, new KeyEntry(value, nowMillis));
            return value;
        });
    }

    /** Gives a key this value. The key then never expires. */
    public void put(Bytes key, Value value) {
        store(key, new KeyEntry(value, nowMillis));
        changed(key);
    }

    /** Gives a key this value. The key keeps its expiry. */
    public void replace(Bytes key, Value value) {
        KeyEntry present = live(key);
        if (present == null) {
            put(key, value);
        } else {
            present.value = value;
            changed(key);
        }
    }

    /** Must be called after a value was changed in place. Deletes the key if the value is empty. */
    public void changed(Bytes key) {
        KeyEntry entry = entries.get(key);
        if (entry != null && entry.value.isEmpty()) {
            drop(key);
        } else if (entry != null) {
            measure(key, entry);
        }
        listener.changed(key);
    }

    /** Moves the value and the expiry of a key to another key, which can be in another database. */
    public void move(Bytes key, Keyspace target, Bytes targetKey) {
        KeyEntry entry = live(key);
        if (entry != null) {
            remove(key);
            target.add(targetKey, entry.value, entry.expiryMillis);
        }
    }

    /** Gives another key, which can be in another database, a copy of the value and the expiry of a key. */
    public void copy(Bytes key, Keyspace target, Bytes targetKey) {
        KeyEntry entry = live(key);
        if (entry != null) {
            target.add(targetKey, entry.value.copy(), entry.expiryMillis);
        }
    }

    private void add(Bytes key, Value value, long expiryMillis) {
        KeyEntry added = new KeyEntry(value, nowMillis);
        added.expiryMillis = expiryMillis;
        store(key, added);
        listener.changed(key);
    }

    /** Exchanges all keys with another database. */
    public void swap(Keyspace other) {
        ScannableMap<KeyEntry> own = entries;
        entries = other.entries;
        other.entries = own;
        ScannableMap<KeyEntry> ownExpiring = expiring;
        expiring = other.expiring;
        other.expiring = ownExpiring;
        Set<Bytes> ownHashes = withExpiringFields;
        withExpiringFields = other.withExpiringFields;
        other.withExpiringFields = ownHashes;
        long ownBytes = memoryBytes;
        memoryBytes = other.memoryBytes;
        other.memoryBytes = ownBytes;
        for (Bytes key : own.keys()) {
            listener.changed(key);
            other.listener.changed(key);
        }
        for (Bytes key : entries.keys()) {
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
        drop(key);
        listener.changed(key);
        return true;
    }

    /** Deletes a key because the memory is full. */
    public void evict(Bytes key) {
        drop(key);
        listener.evicted(key);
    }

    /** Deletes all keys. */
    public void clear() {
        List<Bytes> keys = entries.keys();
        entries.clear();
        expiring.clear();
        withExpiringFields.clear();
        memoryBytes = 0;
        keys.forEach(listener::changed);
    }

    /** {@return when a key expires, in milliseconds since 1970; empty if it never expires or does not exist} */
    public OptionalLong expiry(Bytes key) {
        KeyEntry entry = live(key);
        return entry == null || entry.expiryMillis == NEVER
                ? OptionalLong.empty()
                : OptionalLong.of(entry.expiryMillis);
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
            entry.expiryMillis = millis;
            store(key, entry);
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
            entry.frequency = (double) frequency;
        }
    }

    /** {@return about how many bytes a real server needs for all keys} */
    public long memoryBytes() {
        return memoryBytes;
    }

    /** {@return about how many bytes a real server needs for one key} */
    public static long memoryBytes(Bytes key, Value value) {
        return KEY_OVERHEAD_BYTES + key.length() + value.memoryBytes();
    }

    /** {@return any key, or any key with an expiry; its time can be over} */
    public Optional<Bytes> sample(RandomGenerator random, boolean needsExpiry) {
        return (needsExpiry ? expiring : entries).randomKey(random);
    }

    /** {@return the keys whose time is not over, in no useful order} */
    public List<Bytes> keys() {
        return entries.keys().stream().filter(key -> live(key) != null).toList();
    }

    /** {@return the next keys of a scan, as in {@link ScannableMap#scan}. The time of some of them can be over} */
    public ScannableMap.Page scan(long cursor, long count, HashOrder order) {
        return entries.scan(cursor, count, order);
    }

    /** {@return one of the keys; empty if there is none} */
    public Optional<Bytes> randomKey(RandomGenerator random) {
        Optional<Bytes> key = entries.randomKey(random);
        for (int i = 1; key.isPresent() && live(key.get()) == null && (!isReplica || i < MOST_RANDOM_KEYS); i++) {
            key = entries.randomKey(random);
        }
        return key;
    }

    /** {@return the keys that the database does not have; deletes no key whose time is over} */
    public List<Bytes> missing(List<Bytes> keys) {
        List<Bytes> missing = new ArrayList<>(0);
        for (Bytes key : keys) {
            if (entries.get(key) == null) {
                missing.add(key);
            }
        }
        return List.copyOf(missing);
    }

    /** {@return the number of keys, with those that have expired and are not deleted yet} */
    public int size() {
        return entries.size();
    }

    /** Deletes the expired keys of a few samples. So among many keys that live long, an expired key can stay for minutes, as in Redis. */
    public void deleteExpired(HashOrder order) {
        if (!isReplica && !withExpiringFields.isEmpty()) {
            List.copyOf(withExpiringFields).forEach(this::live);
        }
        for (int sample = 0; sample < MOST_SAMPLES && !isReplica && expiring.size() > 0; sample++) {
            ScannableMap.Page page = expiring.scan(expiryCursor, SAMPLE_KEYS, order);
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

    private void store(Bytes key, KeyEntry entry) {
        KeyEntry former = entries.get(key);
        entries.put(key, entry);
        if (former == null) {
            listener.added(key);
        } else if (former != entry) {
            memoryBytes -= former.countedBytes;
            entry.frequency = former.frequencyAt(nowMillis);
            entry.use(nowMillis);
        }
        measure(key, entry);
        if (entry.expiryMillis == NEVER) {
            expiring.remove(key);
        } else {
            expiring.put(key, entry);
        }
    }

    private void measure(Bytes key, KeyEntry entry) {
        entry.value.pack(packing);
        memoryBytes -= entry.countedBytes;
        entry.countedBytes = memoryBytes(key, entry.value);
        memoryBytes += entry.countedBytes;
        if (entry.value instanceof HashValue hash && hash.hasExpiries()) {
            withExpiringFields.add(key);
        }
    }

    private void drop(Bytes key) {
        KeyEntry entry = entries.get(key);
        memoryBytes -= entry == null ? 0 : entry.countedBytes;
        withExpiringFields.remove(key);
        entries.remove(key);
        expiring.remove(key);
    }

    /** {@return the entry of a key whose time is not over} */
    private @Nullable KeyEntry live(Bytes key) {
        KeyEntry entry = entries.get(key);
        if (entry == null || isObeying) {
            return entry;
        }
        if (entry.expiryMillis == NEVER || entry.expiryMillis > nowMillis) {
            return entry.value instanceof HashValue hash ? withoutExpiredFields(key, entry, hash) : entry;
        }
        if (!isReplica) {
            drop(key);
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
            shown.expiryMillis = entry.expiryMillis;
            return rest.isEmpty() ? null : shown;
        }
        measure(key, entry);
        if (rest.isEmpty()) {
            drop(key);
        }
        listener.fieldsExpired(key, expired, rest.isEmpty());
        return entries.get(key);
    }
}

package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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

    private static final long NEVER = Long.MIN_VALUE;

    /** After so many random keys whose time was over, a replica answers such a key. */
    private static final int MOST_RANDOM_KEYS = 100;

    /** As in Redis: the size of a sample of keys with an expiry, and the share of expired keys above which another sample follows. */
    private static final int SAMPLE_KEYS = 20;

    private static final int TOLERATED_PERCENT = 10;

    /** Redis limits the time for the samples of one call instead. */
    private static final int MOST_SAMPLES = 500;

    private ScannableMap<Entry> entries = new ScannableMap<>();
    private ScannableMap<Entry> expiring = new ScannableMap<>();
    private final KeyspaceListener listener;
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
        Entry entry = live(key);
        if (entry == null) {
            return Optional.empty();
        }
        if (!type.isInstance(entry.value)) {
            throw CommandException.wrongType();
        }
        if (isTouching) {
            entry.lastUseMillis = nowMillis;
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
            store(key, new Entry(value, nowMillis));
            return value;
        });
    }

    /** Gives a key this value. The key then never expires. */
    public void put(Bytes key, Value value) {
        store(key, new Entry(value, nowMillis));
        changed(key);
    }

    /** Gives a key this value. The key keeps its expiry. */
    public void replace(Bytes key, Value value) {
        Entry present = live(key);
        if (present == null) {
            put(key, value);
        } else {
            present.value = value;
            changed(key);
        }
    }

    /** Must be called after a value was changed in place. Deletes the key if the value is empty. */
    public void changed(Bytes key) {
        Entry entry = entries.get(key);
        if (entry != null && entry.value.isEmpty()) {
            drop(key);
        }
        listener.changed(key);
    }

    /** Moves the value and the expiry of a key to another key, which can be in another database. */
    public void move(Bytes key, Keyspace target, Bytes targetKey) {
        Entry entry = live(key);
        if (entry != null) {
            remove(key);
            target.add(targetKey, entry.value, entry.expiryMillis);
        }
    }

    /** Gives another key, which can be in another database, a copy of the value and the expiry of a key. */
    public void copy(Bytes key, Keyspace target, Bytes targetKey) {
        Entry entry = live(key);
        if (entry != null) {
            target.add(targetKey, entry.value.copy(), entry.expiryMillis);
        }
    }

    private void add(Bytes key, Value value, long expiryMillis) {
        Entry added = new Entry(value, nowMillis);
        added.expiryMillis = expiryMillis;
        store(key, added);
        listener.changed(key);
    }

    /** Exchanges all keys with another database. */
    public void swap(Keyspace other) {
        ScannableMap<Entry> own = entries;
        entries = other.entries;
        other.entries = own;
        ScannableMap<Entry> ownExpiring = expiring;
        expiring = other.expiring;
        other.expiring = ownExpiring;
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

    /** Deletes all keys. */
    public void clear() {
        List<Bytes> keys = entries.keys();
        entries.clear();
        expiring.clear();
        keys.forEach(listener::changed);
    }

    /** {@return when a key expires, in milliseconds since 1970; empty if it never expires or does not exist} */
    public OptionalLong expiry(Bytes key) {
        Entry entry = live(key);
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
        Entry entry = live(key);
        if (entry != null) {
            entry.expiryMillis = millis;
            store(key, entry);
            listener.changed(key);
        }
    }

    /** The key counts as used now. Returns whether it exists. */
    public boolean touch(Bytes key) {
        Entry entry = live(key);
        if (entry != null) {
            entry.lastUseMillis = nowMillis;
        }
        return entry != null;
    }

    /** {@return how long no command has used the value of a key; 0 if the key is missing} */
    public long idleMillis(Bytes key) {
        Entry entry = live(key);
        return entry == null ? 0 : nowMillis - entry.lastUseMillis;
    }

    /** Sets for how long no command has used the value of an existing key. */
    public void setIdle(Bytes key, long millis) {
        Entry entry = live(key);
        if (entry != null) {
            entry.lastUseMillis = nowMillis - millis;
        }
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

    private void store(Bytes key, Entry entry) {
        entries.put(key, entry);
        if (entry.expiryMillis == NEVER) {
            expiring.remove(key);
        } else {
            expiring.put(key, entry);
        }
    }

    private void drop(Bytes key) {
        entries.remove(key);
        expiring.remove(key);
    }

    /** {@return the entry of a key whose time is not over} */
    private @Nullable Entry live(Bytes key) {
        Entry entry = entries.get(key);
        if (entry == null || isObeying || entry.expiryMillis == NEVER || entry.expiryMillis > nowMillis) {
            return entry;
        }
        if (!isReplica) {
            drop(key);
            listener.expired(key);
        }
        return null;
    }

    private static final class Entry {

        private Value value;
        private long expiryMillis = NEVER;
        private long lastUseMillis;

        Entry(Value value, long nowMillis) {
            this.value = value;
            this.lastUseMillis = nowMillis;
        }
    }
}

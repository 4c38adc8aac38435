package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * An order like the order of a hash table. It does not depend on the insertion or the text of the elements, and each server has another one. So a
 * test that relies on it fails here too.
 */
public final class HashOrder {

    /** The order of a table that no client has scanned. */
    static final HashOrder FIXED = new HashOrder(0x9e3779b97f4a7c15L);

    private final long multiplier;

    public HashOrder(RandomGenerator random) {
        this(random.nextLong() | 1);
    }

    private HashOrder(long multiplier) {
        this.multiplier = multiplier;
    }

    // Reference redis#single-commands: `HGETALL`, `SMEMBERS` and similar commands, for a small hash or a small set of
    // strings | return the elements in the order of a hash table. Redis does so only for large hashes and sets
    /** {@return the elements in this order} */
    public List<Bytes> of(List<Bytes> elements) {
        long[] places = new long[elements.size()];
        Arrays.setAll(places, index -> rank(elements.get(index).spreadHash()) << (Integer.SIZE - 1) | index);
        Arrays.sort(places);
        Bytes[] sorted = new Bytes[places.length];
        Arrays.setAll(sorted, index -> elements.get((int) places[index] & Integer.MAX_VALUE));
        return Arrays.asList(sorted);
    }

    /** {@return the place of a {@link Bytes#spreadHash} in this order, an unsigned number of 32 bits} */
    long rank(int hash) {
        long spread = (hash + 1L) * multiplier;
        return ((spread ^ spread >>> Integer.SIZE) * multiplier) >>> Integer.SIZE;
    }
}

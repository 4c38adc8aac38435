package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * An order like the order of a hash table. It does not depend on the insertion or the text of the elements, and each server has another one. So a
 * test that relies on it fails here too.
 */
public final class HashOrder {

    private final long multiplier;

    public HashOrder(RandomGenerator random) {
        multiplier = random.nextLong() | 1;
    }

    /** {@return the elements in this order} */
    public List<Bytes> of(List<Bytes> elements) {
        return elements.stream().sorted(Comparator.comparingLong(this::rank)).toList();
    }

    /** {@return the place of an element in this order, an unsigned number of 32 bits} */
    long rank(Bytes element) {
        long spread = (element.hashCode() + 1L) * multiplier;
        return ((spread ^ spread >>> Integer.SIZE) * multiplier) >>> Integer.SIZE;
    }
}

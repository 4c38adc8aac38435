package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;

/**
 * The value of a key. Commands change it in place, and then call {@link Keyspace#changed}. To change a string, they must get it from {@link
 * Keyspace#findOrAdd}.
 */
public interface Value {

    /** {@return the name of its type, as {@code TYPE} answers it} */
    String typeName();

    /** {@return whether the key is deleted, because nothing is left} */
    boolean isEmpty();

    /** {@return about how many bytes a real server needs for it} This takes constant time. */
    long memoryBytes();

    /** {@return about how many bytes of the heap it needs, with room for a reply that shows all of it} This takes constant time. */
    long heapBytes();

    /** Sets the limits of the server. A value that is too large for one block of memory stays unpacked. */
    default void pack(Packing limits) {}

    /** {@return an independent value with the same content} */
    Value copy();

    /**
     * Returns the commands that give a missing key this value. A replica that begins, and an append-only file that is written again, get
     * them. The result must not depend on the time, or on the server. The expiry of the key is not part of the value.
     */
    default List<List<Bytes>> toCommands(Bytes key) {
        throw new IllegalStateException("no commands make a " + typeName());
    }

    /** {@return how a real server stores it, as {@code OBJECT ENCODING} answers it; by default as a small collection} */
    default String encoding() {
        return "listpack";
    }

    /** {@return how often a real server uses the same object, as {@code OBJECT REFCOUNT} answers it} */
    default int references() {
        return 1;
    }
}

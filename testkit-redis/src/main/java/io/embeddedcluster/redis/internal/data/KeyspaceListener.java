package io.embeddedcluster.redis.internal.data;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;

/** Learns what happens to the keys of a database. */
public interface KeyspaceListener {

    /** The key has another value, another expiry, or was deleted. */
    void changed(Bytes key);

    /** Clients that wait for the key must try again, but the key counts as unchanged. */
    default void wake(Bytes key) {}

    /** The key was deleted because its time was over. */
    void expired(Bytes key);

    /** Fields of a hash were deleted because their time was over. */
    default void fieldsExpired(Bytes key, List<Bytes> fields, boolean isKeyDeleted) {}

    /** The key was deleted because the memory was full. */
    default void evicted(Bytes key) {}

    /** The key is new. */
    default void added(Bytes key) {}

    /** Throws a {@code CommandException} if the heap has no room for so many bytes of new data. */
    default void requireRoom(long bytes) {}
}

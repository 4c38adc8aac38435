package io.embeddedcluster.redis.internal.history;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The keys of a write.
 *
 * @param first the first key that the command names, or else the first changed key; empty if the write is about all keys
 * @param changed the keys that the write has changed
 * @param deleted the changed keys that did not exist after the write
 */
public record WrittenKeys(Bytes first, List<Bytes> changed, List<Bytes> deleted) {

    /** {@return the changed keys that existed after the write} */
    public List<Bytes> kept() {
        return deleted.isEmpty()
                ? changed
                : changed.stream()
                        .filter(Predicate.not(Set.copyOf(deleted)::contains))
                        .toList();
    }
}

package io.embeddedcluster.internal.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parts of the files of some disks that leave the heap together, for one temporary file. A part that several disks share is written once.
 *
 * <p>Threading: one thread.
 */
final class MovedParts {

    /** A buffer cannot be much larger. Further parts move the next time. */
    private static final int MOST_BYTES = 1 << 30;

    private final List<ByteBuffer> parts = new ArrayList<>();
    private final IdentityHashMap<ByteBuffer, Integer> positions = new IdentityHashMap<>();
    private int sizeBytes;

    /** Adds a part, unless it is here already. */
    void add(ByteBuffer part) {
        if (part.remaining() <= MOST_BYTES - sizeBytes && positions.putIfAbsent(part, sizeBytes) == null) {
            parts.add(part);
            sizeBytes += part.remaining();
        }
    }

    int sizeBytes() {
        return sizeBytes;
    }

    /** {@return a buffer outside the heap with the data of all parts} */
    ByteBuffer writeTo(OffHeap outside) throws IOException {
        return outside.copyOf(parts, sizeBytes);
    }

    /** {@return where a part lies in the written data; null if the part was not added} */
    @Nullable
    Integer positionOf(ByteBuffer part) {
        return positions.get(part);
    }
}

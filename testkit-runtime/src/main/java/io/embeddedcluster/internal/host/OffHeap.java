package io.embeddedcluster.internal.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Memory outside the heap, for the data of disks. */
@FunctionalInterface
public interface OffHeap {

    /** {@return a direct, read-only buffer with the data of these parts} The memory is free again when the JVM has collected the buffer. */
    ByteBuffer copyOf(List<ByteBuffer> parts, int sizeBytes) throws IOException;
}

package io.embeddedcluster.redis.internal.wire;

import java.util.List;

/** Estimates how many bytes of the heap some values need. The servers share the heap with the test, so they count what they keep. */
public final class HeapCost {

    private static final int ARRAY_HEADER_BYTES = 16;

    /** An object of {@link Bytes}, and a reference to it. */
    private static final int WRAPPER_BYTES = 24;

    /** The default collector divides the heap into about 2,048 regions. */
    private static final long REGION_BYTES =
            Math.clamp(Long.highestOneBit(Runtime.getRuntime().maxMemory() / 1_024 - 1), 1 << 20, 32 << 20);

    private HeapCost() {}

    /** {@return the cost of an array of bytes} No array spans the end of a region, unless it has whole regions to itself. */
    public static long ofArray(long length) {
        long bytes = (ARRAY_HEADER_BYTES + length + 7) & -8;
        if (bytes < REGION_BYTES / 16) {
            return bytes;
        }
        return bytes < REGION_BYTES / 2
                ? REGION_BYTES / (REGION_BYTES / bytes)
                : Math.ceilDiv(bytes, REGION_BYTES) * REGION_BYTES;
    }

    /** {@return the cost of an element of a list} */
    public static long ofElement(long length) {
        return WRAPPER_BYTES + ofArray(length);
    }

    /** {@return the cost of a list, such as a request} */
    public static long of(List<Bytes> elements) {
        long bytes = 2 * WRAPPER_BYTES;
        for (int i = 0; i < elements.size(); i++) {
            bytes += ofElement(elements.get(i).length());
        }
        return bytes;
    }
}

package io.embeddedcluster.support;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Objects;

/** Measures the objects of this JVM that survive a garbage collection. */
public final class LiveHeap {

    /** The serial collector leaves some garbage in its place, except in each fourth collection. */
    private static final int COLLECTIONS = 4;

    private LiveHeap() {}

    /** {@return their size at the end of a collection} A moment later, each thread that wakes up has reserved a buffer of a megabyte or more. */
    public static long bytes() {
        long leastBytes = Long.MAX_VALUE;
        for (int count = 0; count < COLLECTIONS; count++) {
            System.gc();
            leastBytes = Math.min(leastBytes, bytesAfterLastCollection());
        }
        return leastBytes;
    }

    private static long bytesAfterLastCollection() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}

package io.embeddedcluster.benchmark.row;

import java.lang.management.ManagementFactory;

/** The heap of this JVM. */
final class Heap {

    private static final int COLLECTIONS = 3;

    private Heap() {}

    /** {@return the used heap after garbage collections, in bytes} */
    static long usedBytes() {
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}

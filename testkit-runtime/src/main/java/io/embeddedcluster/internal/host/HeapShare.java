package io.embeddedcluster.internal.host;

/** Limits the bytes that one client can make a node keep. The nodes share their heap with the test, so a request must not fill it. */
public final class HeapShare {

    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    private HeapShare() {}

    /**
     * {@return the limit of a real server, or an eighth of the heap if this is less} A node copies a request a few times: while it arrives, for
     * its replicas, and for the disk.
     */
    public static int limit(int realBytes) {
        return limit(realBytes, 8);
    }

    /** {@return the limit of a real server, or a quarter of the heap if this is less} For a node that takes one long request at a time. */
    public static int limitOfOne(int realBytes) {
        return limit(realBytes, 4);
    }

    /** {@return the limit of a real server, or one of so many equal parts of the heap if this is less} */
    public static int limit(int realBytes, int partCount) {
        return (int) Math.min(realBytes, HEAP_BYTES / partCount);
    }

    /** {@return the five eighths of the heap that the stored messages of all nodes of a cluster may fill together} */
    public static long ofAllNodes() {
        return HEAP_BYTES / 8 * 5;
    }

    /** {@return so many percent of the heap, in bytes} */
    public static long percent(int percent) {
        return HEAP_BYTES / 100 * percent;
    }
}

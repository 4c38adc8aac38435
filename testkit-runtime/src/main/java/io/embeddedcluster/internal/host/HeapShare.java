package io.embeddedcluster.internal.host;

/** Limits the bytes that one client can make a node keep. The nodes share their heap with the test, so a request must not fill it. */
public final class HeapShare {

    /** A node copies a request a few times: while it arrives, for its replicas, and for the disk. */
    private static final long SHARE_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private HeapShare() {}

    /** {@return the limit of a real server, or an eighth of the heap if this is less} */
    public static int limit(int realBytes) {
        return (int) Math.min(realBytes, SHARE_BYTES);
    }

    /** {@return the limit of a real server, or a quarter of the heap if this is less} For a node that takes one long request at a time. */
    public static int limitOfOne(int realBytes) {
        return (int) Math.min(realBytes, 2 * SHARE_BYTES);
    }

    /** {@return the five eighths of the heap that the stored messages of all nodes of a cluster may fill together} */
    public static long ofAllNodes() {
        return 5 * SHARE_BYTES;
    }
}

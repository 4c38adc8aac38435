package io.embeddedcluster.redis.internal.node;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that the servers of one cluster use together.
 *
 * <p>Threading: any thread.
 *
 * @param copyCount how many servers get the data of one master, with the master
 * @param dataBytes for the keys of all masters, and for their copies
 * @param clientBytes for the requests and replies that wait
 * @param requestedBytes for subscriptions, watched keys and tracked prefixes
 * @param trackedBytes for the keys in the caches of clients
 */
public record ClusterHeap(
        int copyCount,
        AtomicLong dataBytes,
        AtomicLong clientBytes,
        AtomicLong requestedBytes,
        AtomicLong trackedBytes) {

    /** Begins with empty servers. */
    public ClusterHeap(int copyCount) {
        this(copyCount, new AtomicLong(), new AtomicLong(), new AtomicLong(), new AtomicLong());
    }
}

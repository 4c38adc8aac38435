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
 */
public record ClusterHeap(int copyCount, AtomicLong dataBytes, AtomicLong clientBytes) {

    /** Begins with empty servers. */
    public ClusterHeap(int copyCount) {
        this(copyCount, new AtomicLong(), new AtomicLong());
    }
}

package io.embeddedcluster.redis.internal.wire;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** The bytes that one run of a server adds to a count of its whole cluster. */
public final class HeapAccount {

    private final AtomicLong clusterBytes;

    /** A long script can still run on another thread when the run ends. */
    private final AtomicBoolean isOver = new AtomicBoolean();

    private long ownBytes;

    /** @param clusterBytes the count that all servers share */
    public HeapAccount(AtomicLong clusterBytes) {
        this.clusterBytes = clusterBytes;
    }

    /** Counts more bytes, or fewer if the number is negative. */
    public void add(long bytes) {
        if (!isOver.get()) {
            ownBytes += bytes;
            clusterBytes.addAndGet(bytes);
        }
    }

    /** {@return the bytes of all servers} */
    public long clusterBytes() {
        return clusterBytes.get();
    }

    /** The run has ended, so its bytes no longer count. */
    public void close() {
        isOver.set(true);
        clusterBytes.addAndGet(-ownBytes);
        ownBytes = 0;
    }
}

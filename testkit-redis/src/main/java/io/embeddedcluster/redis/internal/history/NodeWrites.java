package io.embeddedcluster.redis.internal.history;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.internal.host.NodeName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The newest acknowledged writes of one node, over all its runs.
 *
 * <p>Threading: the node adds writes on its event loop, and a check reads on its own thread.
 */
public final class NodeWrites {

    /**
     * The number of acknowledged writes that the testkit remembers for each server, so that {@code redis.check()} can look for lost
     * writes. The limit is lower if their keys fill an eighth of the heap. Older writes are not checked, and the result of the check
     * says so.
     */
    @Limit("Redis")
    public static final int CAPACITY = 100_000;

    private static final long SHARED_BYTES = HeapShare.limit(Integer.MAX_VALUE);

    private final NodeName node;

    /** The number of nodes that have acknowledged a write. They divide the bytes evenly. */
    private final AtomicInteger writerCount;

    private final ArrayDeque<WriteBlock> blocks = new ArrayDeque<>();
    private long count;

    /** The number of writes before the first block. */
    private long droppedCount;

    private long fullBlockBytes;

    NodeWrites(NodeName node, AtomicInteger writerCount) {
        this.node = node;
        this.writerCount = writerCount;
    }

    /** {@return the name of the node} */
    public NodeName node() {
        return node;
    }

    /** Adds a write whose reply has left the server. */
    public synchronized void add(AcknowledgedWrite write) {
        if (blocks.isEmpty()) {
            writerCount.incrementAndGet();
            blocks.add(new WriteBlock());
        } else if (blocks.getLast().isFull()) {
            fullBlockBytes += blocks.getLast().lengthBytes();
            blocks.add(new WriteBlock());
            dropOldBlocks();
        }
        blocks.getLast().add(write);
        count++;
    }

    private void dropOldBlocks() {
        while (count - droppedCount - blocks.getFirst().count() >= CAPACITY
                || fullBlockBytes > SHARED_BYTES / writerCount.get()) {
            WriteBlock dropped = blocks.removeFirst();
            droppedCount += dropped.count();
            fullBlockBytes -= dropped.lengthBytes();
        }
    }

    /** {@return the remembered writes, oldest first} */
    public synchronized List<AcknowledgedWrite> newest() {
        return after(0);
    }

    /** {@return how many writes the node has acknowledged} */
    public synchronized long count() {
        return count;
    }

    /** {@return the remembered writes after an earlier {@link #count}, oldest first} */
    public synchronized List<AcknowledgedWrite> after(long earlierCount) {
        List<AcknowledgedWrite> writes = new ArrayList<>();
        long skipped = Math.max(earlierCount, forgottenCount()) - droppedCount;
        for (WriteBlock block : blocks) {
            if (skipped < block.count()) {
                writes.addAll(block.writes().subList((int) Math.max(0, skipped), block.count()));
            }
            skipped -= block.count();
        }
        return writes;
    }

    /** {@return how many older writes are no longer remembered} */
    public synchronized long forgottenCount() {
        return Math.max(droppedCount, count - CAPACITY);
    }
}

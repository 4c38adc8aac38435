package io.embeddedcluster.benchmark.row;

import io.embeddedcluster.benchmark.peer.Peer;
import java.util.Locale;

/** Whether ten times as many messages in one queue take ten times the time and the heap. */
record LongQueue(String type) implements Measurement {

    private static final double BYTES_PER_MEBIBYTE = 1 << 20;

    @Override
    public void measure(Peer peer, Figures figures) throws Exception {
        AmqpQueue queue = new AmqpQueue(peer.start(), type);
        for (int count : new int[] {100_000, 1_000_000}) {
            String messages = String.format(Locale.ROOT, "%,d messages in one %s queue", count, type);
            long emptyBytes = Heap.usedBytes();
            figures.addMedianMillis(messages + ": publishing", queue.publishNanos(count));
            if (!peer.hasProcesses()) {
                figures.add(messages + ": heap", Unit.MEBIBYTES, (Heap.usedBytes() - emptyBytes) / BYTES_PER_MEBIBYTE);
            }
            figures.addMedianMillis(messages + ": consuming", queue.consumeNanos(count));
        }
    }
}

package io.embeddedcluster.rocketmq.internal.engine;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.host.HeapShare;
import io.embeddedcluster.rocketmq.internal.check.MessageText;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** Reads the bodies of one topic from all masters. Threading: any thread but an event loop. */
public final class TopicBodies {

    /**
     * The total size of the bodies that {@code messages(topic)} returns. Each body counts as its characters plus 80 bytes. The limit
     * is a quarter of the heap if that is less. Beyond the limit, the method throws an exception.
     */
    @Limit("RocketMQ")
    private static final int MOST_BODIES_BYTES = 1 << 30;

    private static final int OVERHEAD_BYTES = 80;

    private record Body(long storeMillis, String text) {}

    private final List<Body> bodies = new ArrayList<>();
    private long sizeBytes;

    private TopicBodies() {}

    /**
     * Returns the bodies, oldest first.
     *
     * @throws IllegalStateException if they do not fit into the heap
     */
    public static List<String> of(RocketMqEngine engine, String topic) {
        int mostBytes = HeapShare.limitOfOne(MOST_BODIES_BYTES);
        List<String> groups = engine.plan().layout().groups();
        List<Body> all = new ArrayList<>();
        long freeBytes = mostBytes;
        for (String group : groups) {
            long roomBytes = freeBytes;
            TopicBodies some = engine.awaitMaster(
                    group, node -> read(node.broker().store().messages(topic).iterator(), roomBytes));
            freeBytes -= some.sizeBytes;
            if (freeBytes < 0) {
                throw new IllegalStateException(
                        "the messages of " + topic + " would fill more than " + (mostBytes >> 20)
                                + " MiB of the heap of the test (expected: a consumer that reads them, or a larger -Xmx)");
            }
            all.addAll(some.bodies);
        }
        // One log has an exact order, whatever the clock of its master says.
        if (groups.size() > 1) {
            all.sort(Comparator.comparingLong(Body::storeMillis));
        }
        return all.stream().map(Body::text).toList();
    }

    private static TopicBodies read(Iterator<StoredMessage> log, long roomBytes) {
        TopicBodies read = new TopicBodies();
        while (read.sizeBytes <= roomBytes && log.hasNext()) {
            StoredMessage stored = log.next();
            String text = MessageText.body(stored.message());
            read.bodies.add(new Body(stored.storeMillis(), text));
            read.sizeBytes += text.length() + OVERHEAD_BYTES;
        }
        return read;
    }
}

package io.embeddedcluster.redis.internal.recording;

import io.embeddedcluster.internal.history.PlainRecording;
import io.embeddedcluster.internal.queue.QueueLog;
import java.util.function.LongSupplier;

/** The operations of all clients of the servers. Threading: any thread. */
public final class RedisRecording extends PlainRecording {

    private final QueueRecording queues;

    /** Makes a recording that is off. */
    public RedisRecording(LongSupplier clockMicros) {
        super(clockMicros);
        this.queues = new QueueRecording(new QueueLog(clockMicros));
    }

    /** {@return what happens to the lists and streams} */
    public QueueRecording queues() {
        return queues;
    }
}

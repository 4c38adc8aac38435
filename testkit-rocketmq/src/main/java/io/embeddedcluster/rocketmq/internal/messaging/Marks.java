package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

// Reference rocketmq#faults-by-name: After a kill, a master can deliver a delayed message a second time, or ask a
// producer about a transaction again.
/**
 * Remembers which waiting messages a master has dealt with. It writes their log offsets into the log, many at a time and a little later.
 * So after a crash or a failover, the next master deals with the last messages again, and consumers get duplicates, as in RocketMQ.
 */
final class Marks {

    private final Broker broker;
    private final Appender appender;
    private final String topic;
    private final Duration interval;
    private final List<Long> unwritten = new ArrayList<>();
    private boolean isWriteDue;

    Marks(Broker broker, Appender appender, String topic, Duration interval) {
        this.broker = broker;
        this.appender = appender;
        this.topic = topic;
        this.interval = interval;
    }

    /** {@return the messages of these topics that have no mark in the log} */
    Stream<StoredMessage> unmarked(String... waitingTopics) {
        Set<Long> marked = new HashSet<>();
        broker.store().messages(topic).forEach(marks -> {
            for (ByteBuffer offsets = marks.message().body(); offsets.hasRemaining(); ) {
                marked.add(offsets.getLong());
            }
        });
        return Arrays.stream(waitingTopics)
                .flatMap(broker.store()::messages)
                .filter(stored -> !marked.contains(stored.logOffset()));
    }

    void mark(StoredMessage stored) {
        unwritten.add(stored.logOffset());
        writeLater();
    }

    private void writeLater() {
        if (!isWriteDue) {
            isWriteDue = true;
            broker.host().timers().scheduleLoosely(interval, () -> {
                isWriteDue = false;
                write();
            });
        }
    }

    void write() {
        if (unwritten.isEmpty()) {
            return;
        }
        ByteBuffer offsets = ByteBuffer.allocate(unwritten.size() * Long.BYTES);
        unwritten.forEach(offsets::putLong);
        try {
            appender.append(new Message(
                    topic,
                    0,
                    0,
                    0,
                    broker.host().clock().wallMillis(),
                    Appender.host(0),
                    0,
                    0,
                    Map.of(),
                    offsets.flip()));
            unwritten.clear();
        } catch (RequestException refused) {
            writeLater();
        }
    }

    /** Drops the marks that are not written, because a slave may lose the messages that they refer to. */
    void forget() {
        unwritten.clear();
    }
}

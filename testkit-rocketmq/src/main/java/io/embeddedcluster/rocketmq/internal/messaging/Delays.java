package io.embeddedcluster.rocketmq.internal.messaging;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.rocketmq.internal.broker.Broker;
import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.MessageProperties;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Holds back messages with a delay level or a time of delivery, and stores each one again in its real queue when it is due.
 *
 * @spec https://github.com/apache/rocketmq/blob/rocketmq-all-5.3.3/docs/en/Feature.md Features: Scheduled Message
 */
final class Delays {

    /** The start of the slot of time in which a message is due. */
    static final String SLOT = "TIMER_OUT_MS";

    private static final String DELAY_SECONDS = "TIMER_DELAY_SEC";
    private static final String DELAY_MILLIS = "TIMER_DELAY_MS";
    private static final String DELIVERY_MILLIS = "TIMER_DELIVER_MS";

    /** The longest sleep, because the wall clock can jump, and the pause after the log has refused a message. */
    private static final long LOOK_AGAIN_MILLIS = 100;

    private final Broker broker;
    private final Appender appender;
    private final Marks marks;
    private final List<Duration> levels;
    private final int slotMillis;
    private final Queue<Held> held =
            new PriorityQueue<>(Comparator.comparingLong(Held::dueMillis).thenComparingLong(Held::logOffset));
    private Timers.Timer timer = () -> {};

    private record Held(long dueMillis, long logOffset) {}

    Delays(Broker broker, Appender appender) {
        this.broker = broker;
        this.appender = appender;
        this.marks = new Marks(
                broker, appender, SystemTopics.DELAY_MARKS, broker.config().duration("flushDelayOffsetInterval"));
        this.levels = broker.config().delayLevels();
        this.slotMillis = broker.config().intValue("timerPrecisionMs");
    }

    /** {@return the delay level of a message; not positive if it has none} */
    static int levelOf(Message message) {
        String level = message.property(MessageProperties.DELAY_LEVEL);
        try {
            return level.isEmpty() ? 0 : Integer.parseInt(level);
        } catch (NumberFormatException malformed) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, malformed.toString());
        }
    }

    /** Stores a message: in its queue, or in a queue of the broker if it has a delay. */
    StoredMessage append(Message message) {
        int level = Math.min(levelOf(message), levels.size());
        StoredMessage stored = appender.append(level > 0 ? withLevel(message, level) : withTime(message));
        if (SystemTopics.holdsBack(stored.message().topic())) {
            hold(stored);
            wakeIn(0);
        }
        return stored;
    }

    private static Message withLevel(Message message, int level) {
        return message.without(DELAY_SECONDS, DELAY_MILLIS, DELIVERY_MILLIS)
                .with(MessageProperties.DELAY_LEVEL, Integer.toString(level))
                .heldIn(SystemTopics.SCHEDULE, level - 1);
    }

    private Message withTime(Message message) {
        long now = now();
        long dueMillis = message.properties().containsKey(SLOT) ? now : deliveryMillis(message, now);
        if (dueMillis <= now) {
            return message;
        }
        if (dueMillis - now > mostDelayMillis()) {
            throw illegalTime();
        }
        return message.with(SLOT, Long.toString((dueMillis - 1) / slotMillis * slotMillis))
                .heldIn(SystemTopics.TIMER, 0);
    }

    private long deliveryMillis(Message message, long now) {
        Map<String, String> properties = message.properties();
        try {
            if (properties.containsKey(DELAY_SECONDS)) {
                return now + 1000 * Long.parseLong(message.property(DELAY_SECONDS));
            }
            if (properties.containsKey(DELAY_MILLIS)) {
                return now + Long.parseLong(message.property(DELAY_MILLIS));
            }
            return Long.parseLong(properties.getOrDefault(DELIVERY_MILLIS, "0"));
        } catch (NumberFormatException malformed) {
            throw illegalTime();
        }
    }

    private long mostDelayMillis() {
        return 1000L * broker.config().intValue("timerMaxDelaySec");
    }

    private RequestException illegalTime() {
        return new RequestException(
                ResponseCode.MESSAGE_ILLEGAL,
                "timer message illegal, the delay time should not be bigger than the max delay " + mostDelayMillis()
                        + "ms; or if set del msg, the delay time should be bigger than the current time");
    }

    private void hold(StoredMessage stored) {
        Message message = stored.message();
        long dueMillis = message.topic().equals(SystemTopics.TIMER)
                ? Long.parseLong(message.property(SLOT)) + slotMillis
                : stored.storeMillis() + levels.get(message.queueId()).toMillis();
        held.add(new Held(dueMillis, stored.logOffset()));
    }

    private void wakeIn(long millis) {
        timer.cancel();
        timer = broker.host()
                .timers()
                .schedule(Duration.ofMillis(Math.min(millis, LOOK_AGAIN_MILLIS)), this::releaseDue);
    }

    private void releaseDue() {
        for (Held next = held.peek(); next != null; next = held.peek()) {
            long leftMillis = next.dueMillis() - now();
            if (leftMillis > 0 || !release(Objects.requireNonNull(broker.store().find(next.logOffset())))) {
                wakeIn(leftMillis > 0 ? leftMillis : LOOK_AGAIN_MILLIS);
                return;
            }
            held.remove();
        }
    }

    // Reference rocketmq#messages-and-transactions: a message that is scheduled more than two days ahead | is written
    // to the log again, so it survives when retention deletes the old log file | is lost when retention deletes its log
    // file
    /** {@return false if the broker must try again} As in RocketMQ, a message is dropped if it has expired, or if its properties have become too long. */
    private boolean release(StoredMessage stored) {
        if (stored.logOffset() < broker.store().startOffset()) {
            return true;
        }
        Message message = stored.message().released();
        if (stored.message().topic().equals(SystemTopics.TIMER)) {
            message = message.with("TIMER_ENQUEUE_MS", Long.toString(stored.storeMillis()))
                    .with("TIMER_DEQUEUE_MS", Long.toString(now()));
        }
        try {
            appender.append(message);
        } catch (RequestException refused) {
            if (refused.response().code() != ResponseCode.MESSAGE_ILLEGAL.number()) {
                return false;
            }
        }
        marks.mark(stored);
        return true;
    }

    private long now() {
        return broker.host().clock().wallMillis();
    }

    void takeOver() {
        marks.unmarked(SystemTopics.SCHEDULE, SystemTopics.TIMER).forEach(this::hold);
        wakeIn(0);
    }

    void stepDown() {
        held.clear();
        marks.forget();
    }

    void shutdown() {
        marks.write();
        stepDown();
    }
}

package io.embeddedcluster.rocketmq.internal.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A message without its place in a log. Nothing may change its properties or its body.
 *
 * @param flag a number of the application
 * @param sysFlag says whether the client has compressed the body, and which part of a transaction the message is
 * @param bornHost the IPv4 address of the producer in the upper half, and its port in the lower half
 * @param halfOffset of a committed message, the log offset of its half message; otherwise 0
 */
public record Message(
        String topic,
        int queueId,
        int flag,
        int sysFlag,
        long bornMillis,
        long bornHost,
        int reconsumeTimes,
        long halfOffset,
        Map<String, String> properties,
        ByteBuffer body) {

    @Override
    public ByteBuffer body() {
        return body.duplicate();
    }

    /** {@return the value of a property, or the empty text} */
    public String property(String name) {
        return properties.getOrDefault(name, "");
    }

    /** {@return the id that the application sees} */
    public String uniqueKey() {
        return property(MessageProperties.UNIQUE_KEY);
    }

    /** {@return the topic in which consumers get this message, now or after its delay or its commit} */
    public String realTopic() {
        return SystemTopics.holdsBack(topic) ? property(MessageProperties.REAL_TOPIC) : topic;
    }

    /** {@return this message for another queue} */
    public Message to(String otherTopic, int otherQueueId) {
        return new Message(
                otherTopic,
                otherQueueId,
                flag,
                sysFlag,
                bornMillis,
                bornHost,
                reconsumeTimes,
                halfOffset,
                properties,
                body);
    }

    /** {@return this message for a queue of the broker in which it waits} The message remembers its real queue. */
    public Message heldIn(String systemTopic, int systemQueueId) {
        return with(MessageProperties.REAL_TOPIC, topic)
                .with(MessageProperties.REAL_QUEUE_ID, Integer.toString(queueId))
                .to(systemTopic, systemQueueId);
    }

    /** {@return this message, which has waited, for its real queue} */
    public Message released() {
        return to(realTopic(), Integer.parseInt(property(MessageProperties.REAL_QUEUE_ID)));
    }

    /** {@return this message with one more property, or with another value of it} */
    public Message with(String name, String value) {
        return changed(copy -> copy.put(name, value));
    }

    /** {@return this message without these properties} */
    public Message without(String... names) {
        return changed(copy -> Arrays.stream(names).forEach(copy::remove));
    }

    /** {@return this message with other properties} The change gets a copy of the present ones. */
    public Message changed(Consumer<Map<String, String>> change) {
        Map<String, String> copy = new LinkedHashMap<>(properties);
        change.accept(copy);
        return new Message(topic, queueId, flag, sysFlag, bornMillis, bornHost, reconsumeTimes, halfOffset, copy, body);
    }

    /** {@return this message with another part in a transaction} */
    public Message inTransaction(int otherSysFlag, long otherHalfOffset) {
        return new Message(
                topic,
                queueId,
                flag,
                otherSysFlag,
                bornMillis,
                bornHost,
                reconsumeTimes,
                otherHalfOffset,
                properties,
                body);
    }

    /** {@return this message after one more failed try of a consumer} */
    public Message retried() {
        return new Message(
                topic, queueId, flag, sysFlag, bornMillis, bornHost, reconsumeTimes + 1, 0, properties, body);
    }
}

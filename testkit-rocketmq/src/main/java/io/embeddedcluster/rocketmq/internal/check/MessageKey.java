package io.embeddedcluster.rocketmq.internal.check;

import io.embeddedcluster.rocketmq.internal.store.Message;
import io.embeddedcluster.rocketmq.internal.store.StoredMessage;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import java.util.zip.CRC32;

/**
 * The facts that all copies of one message have in common. Each retry of a consumer is a message of its own.
 *
 * @param id the id that the application sees
 * @param checksum of the body, because an application can send one object again with another body
 */
record MessageKey(String topic, String id, int retryCount, long checksum) {

    static MessageKey of(StoredMessage stored) {
        Message message = stored.message();
        CRC32 crc = new CRC32();
        crc.update(message.body());
        return new MessageKey(message.realTopic(), idOf(stored), message.reconsumeTimes(), crc.getValue());
    }

    /** A broker gives the messages of a batch no ids. */
    static String idOf(StoredMessage stored) {
        return stored.message().uniqueKey().isEmpty()
                ? stored.offsetId()
                : stored.message().uniqueKey();
    }

    boolean isOfConsumer() {
        return SystemTopics.isOfGroup(topic);
    }
}

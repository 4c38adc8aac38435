package io.embeddedcluster.rocketmq.internal.store;

/** One queue of a topic within a group of brokers. */
public record QueueName(String topic, int id) {

    /** {@return the queue that the message is for} */
    public static QueueName of(Message message) {
        return new QueueName(message.topic(), message.queueId());
    }
}

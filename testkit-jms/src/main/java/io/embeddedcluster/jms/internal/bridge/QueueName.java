package io.embeddedcluster.jms.internal.bridge;

/**
 * A place in which a broker keeps messages.
 *
 * @param destination the name of a queue or a topic
 * @param subscription empty for a queue; otherwise the broker's name for one subscription of the topic
 */
public record QueueName(String destination, String subscription) {

    /** {@return the name of a queue} */
    public static QueueName ofQueue(String name) {
        return new QueueName(name, "");
    }
}

package io.embeddedcluster.rabbitmq.internal.link;

/** Learns what has become of a command. */
@FunctionalInterface
public interface Completion {

    /**
     * The command has ended.
     *
     * @param isAccepted false if the queue has refused the message, or if its node is down. The queue may have the message nevertheless
     */
    void done(boolean isAccepted);
}

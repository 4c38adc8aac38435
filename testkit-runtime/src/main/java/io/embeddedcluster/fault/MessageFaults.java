package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * Selects messages that a server sends without a request, such as watch events or messages to subscribers, and disturbs them.
 *
 * <p>Only the testkit implements this interface. Threading: as {@link ClusterFaults}.
 */
public interface MessageFaults extends Triggered<MessageFaults> {

    /**
     * Selects only the messages about one znode or one channel.
     *
     * @param subject the whole path or name
     */
    MessageFaults about(String subject);

    /** Records the messages without disturbing them. This includes messages that another fault then drops. */
    RequestLog record();

    /** Loses the message, and keeps the connection. A real network loses a message only together with its connection, as {@link #loseMessage} does. */
    Fault drop();

    /** Sends the message after some time. Later messages and responses on the same connection wait behind it. */
    Fault delay(Duration time);

    /** Resets the connection instead of sending the message. */
    Fault loseMessage();
}

package io.embeddedcluster.jms.internal.bridge;

import java.util.Map;

/**
 * A message in a queue.
 *
 * @param id tells the message from the others in its queue, also after a restart or a failover
 * @param jmsId the {@code JMSMessageID} as the client has sent it; empty if the message has no such id
 * @param fields the body as text under {@link #BODY}, and then the properties that the application has set
 * @param isPersistent whether the message is persistent, and its queue is durable
 */
public record StoredMessage(String id, String jmsId, Map<String, String> fields, boolean isPersistent) {

    /** The field with the body. */
    public static final String BODY = "body";

    /** {@return a message of which only the id is known} */
    public static StoredMessage ofId(String id) {
        return new StoredMessage(id, "", Map.of(), false);
    }
}

package io.embeddedcluster.jms.internal.bridge;

import java.util.Map;

/**
 * A message in a queue.
 *
 * @param id tells the message from the others in its queue, also after a restart or a failover
 * @param fields the body as text under {@link #BODY}, and then the properties that the application has set
 */
public record StoredMessage(String id, Map<String, String> fields, boolean isPersistent) {

    /** The field with the body. */
    public static final String BODY = "body";
}

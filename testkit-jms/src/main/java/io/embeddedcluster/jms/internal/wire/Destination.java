package io.embeddedcluster.jms.internal.wire;

import io.embeddedcluster.internal.edge.RequestSubject;
import java.util.Map;
import java.util.TreeMap;

/** A queue or topic. Its name is the same in all protocols, and has no prefix such as {@code queue://}. */
public record Destination(boolean isTopic, String name) {

    /** The kind of subject for a queue. */
    public static final String QUEUE = "queue";

    /** The kind of subject for a topic. */
    public static final String TOPIC = "topic";

    /** The prefixes with which AMQP and STOMP clients say the type. */
    private static final Map<String, Boolean> IS_TOPIC_BY_PREFIX =
            new TreeMap<>(Map.of("queue://", false, "/queue/", false, "topic://", true, "/topic/", true));

    /** @param isTopic counts only if the address has no prefix */
    static Destination ofAddress(String address, boolean isTopic) {
        return IS_TOPIC_BY_PREFIX.entrySet().stream()
                .filter(prefix -> address.startsWith(prefix.getKey()))
                .map(prefix -> new Destination(
                        prefix.getValue(), address.substring(prefix.getKey().length())))
                .findFirst()
                .orElseGet(() -> new Destination(isTopic, address));
    }

    RequestSubject subject() {
        return new RequestSubject(isTopic ? TOPIC : QUEUE, name);
    }
}

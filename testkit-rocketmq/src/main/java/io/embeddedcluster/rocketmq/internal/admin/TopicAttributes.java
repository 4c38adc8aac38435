package io.embeddedcluster.rocketmq.internal.admin;

import io.embeddedcluster.rocketmq.internal.broker.TopicConfig;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks and changes the attributes of a topic. As in RocketMQ, a broker only stores {@code message.type}: the gRPC proxy enforces it. */
final class TopicAttributes {
    private static final String TYPE = "message.type";
    private static final Pattern CHANGE = Pattern.compile("\\+([^=]+)=(.+)|-([^=]+)");

    // Reference rocketmq#what-is-not-supported: You cannot create topics of the types `PRIORITY` and `LITE`, or with
    // compaction, batch queues or `reserve.time`. The broker answers with the response code 1 (`SYSTEM_ERROR`).
    /** The other values need stores that our brokers do not have. */
    private static final Map<String, List<String>> VALUES = Map.of(
            TYPE,
            List.of("UNSPECIFIED", "NORMAL", "FIFO", "DELAY", "TRANSACTION"),
            "queue.type",
            List.of("SimpleCQ"),
            "cleanup.policy",
            List.of("DELETE"));

    private TopicAttributes() {}

    /**
     * Returns the attributes after changes such as {@code +a=1,-b}, or throws {@link RequestException}.
     *
     * @param topic null for a new topic
     */
    static Map<String, String> changed(@Nullable TopicConfig topic, String changes) {
        Map<String, String> attributes = new TreeMap<>(topic == null ? Map.of() : topic.attributes());
        Set<String> seen = new TreeSet<>();
        for (String change : changes.isEmpty() ? new String[0] : changes.split(",", -1)) {
            Matcher parts = CHANGE.matcher(change);
            require(parts.matches(), "attribute: " + change + " (expected: +name=value or -name)");
            String value = parts.group(2);
            String name = parts.group(value == null ? 3 : 1);
            require(seen.add(name), "alter duplication key. key: " + name);
            if (value == null) {
                require(topic != null, "only add attribute is supported while creating topic. key: " + name);
                require(attributes.remove(name) != null, "attempt to delete a nonexistent key: " + name);
            } else {
                check(name, value);
                attributes.put(name, value);
            }
            require(topic == null || name.equals(TYPE), "attempt to update an unchangeable attribute. key: " + name);
        }
        return attributes;
    }

    private static void check(String name, String value) {
        if (name.equals(TYPE) && value.equals("MIXED")) {
            throw new RequestException(ResponseCode.INVALID_PARAMETER, "MIXED message type is not supported.");
        }
        List<String> allowed = VALUES.getOrDefault(name, List.of());
        require(!allowed.isEmpty(), "unsupported key: " + name);
        require(allowed.contains(value), name + ": " + value + " (expected by the testkit: one of " + allowed + ")");
    }

    private static void require(boolean holds, String complaint) {
        if (!holds) {
            throw new RequestException(ResponseCode.SYSTEM_ERROR, complaint);
        }
    }
}

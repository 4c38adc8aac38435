package io.embeddedcluster.world;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A record of a topic or a message of a queue, as {@link EffectsCheck#namedBy} sees it.
 *
 * @param source the name of the topic or queue
 * @param fields the contents as text. A Kafka record has the fields {@code key} and {@code value} unless they are null, an element of a Redis list
 *     has {@code value}, and an entry of a Redis stream has its own fields. Bytes that are not UTF-8 are hexadecimal digits after {@code 0x}
 */
public record Message(String source, Map<String, String> fields) {

    /** Copies the fields, and keeps their order. */
    public Message {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** {@return the text of a field; empty if the message has no such field} */
    public Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name));
    }
}

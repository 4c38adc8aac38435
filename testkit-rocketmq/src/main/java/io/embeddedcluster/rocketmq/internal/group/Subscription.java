package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.rocketmq.internal.config.RocketMqConfig;
import io.embeddedcluster.rocketmq.internal.filter.SqlParser;
import io.embeddedcluster.rocketmq.internal.wire.Json;
import io.embeddedcluster.rocketmq.internal.wire.RequestException;
import io.embeddedcluster.rocketmq.internal.wire.ResponseCode;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a consumer group wants from one topic.
 *
 * @param type {@code TAG} or {@code SQL92}
 * @param version the time at which the client subscribed
 */
public record Subscription(String topic, String type, String expression, long version) {

    static Subscription of(Json json) {
        return new Subscription(
                json.string("topic"),
                json.string("expressionType", "TAG"),
                json.string("subString", "*"),
                json.number("subVersion", 0));
    }

    /** {@return whether the expression has tags, such as {@code paid || shipped}} */
    public boolean isByTags() {
        return type.isEmpty() || type.equals("TAG");
    }

    /** {@return whether the tag of a message does not count} */
    public boolean wantsAllTags() {
        return !isByTags() || expression.isEmpty() || expression.equals("*");
    }

    /** {@return the tags that the expression names} */
    public SortedSet<String> tags() {
        return wantsAllTags()
                ? Collections.emptySortedSet()
                : Arrays.stream(expression.split("\\|\\|"))
                        .map(String::trim)
                        .filter(tag -> !tag.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    // Reference rocketmq#effects-of-the-settings: SQL filters | need `enablePropertyFilter=true`. They have the same
    // traps as in RocketMQ. `price > 10` does not match the price `10.5`, so write `price > 10.0`. `LIKE` matches
    // nothing, so write `STARTSWITH`. `NOT` needs parentheses
    /**
     * Returns the test of an SQL filter for the properties of a message; empty if the expression is not valid.
     *
     * @throws RequestException if the broker has no filters of this type
     */
    public Optional<Predicate<Map<String, String>>> sql(RocketMqConfig config) {
        if (!type.equals("SQL92") || !config.booleanValue("enablePropertyFilter")) {
            throw new RequestException(
                    ResponseCode.SYSTEM_ERROR, "The broker does not support consumer to filter message by " + type);
        }
        return SqlParser.parse(expression);
    }
}

package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.rocketmq.internal.wire.Json;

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
}

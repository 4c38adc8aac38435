package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.rocketmq.internal.wire.Json;

/** The settings of a consumer group, by RocketMQ's names. */
public record GroupConfig(String groupName, boolean consumeEnable, boolean consumeBroadcastEnable, int retryMaxTimes) {

    private static final int RETRY_MAX_TIMES = 16;

    static GroupConfig of(String name) {
        return new GroupConfig(name, true, true, RETRY_MAX_TIMES);
    }

    static GroupConfig of(Json json) {
        return new GroupConfig(
                json.string("groupName"),
                json.flag("consumeEnable", true),
                json.flag("consumeBroadcastEnable", true),
                (int) json.number("retryMaxTimes", RETRY_MAX_TIMES));
    }
}

package io.embeddedcluster.rocketmq.internal.group;

import io.embeddedcluster.rocketmq.internal.store.QueueName;
import io.embeddedcluster.rocketmq.internal.wire.Json;

/** One queue, as one consumer group uses it. */
record Place(String group, QueueName queue) {

    static QueueName queueOf(Json json) {
        return new QueueName(json.string("topic"), (int) json.number("queueId", 0));
    }
}

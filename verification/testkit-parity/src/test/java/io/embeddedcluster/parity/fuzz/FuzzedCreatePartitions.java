package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Sends requests to add partitions to topics. They only validate the change, because the story relies on the present partitions. */
final class FuzzedCreatePartitions extends FuzzedApi {

    FuzzedCreatePartitions() {
        super(ApiKeys.CREATE_PARTITIONS);
        field("topics.name", World::drawTopic);
        field("topics.count", Draw.oneOf(3, 2, 1, 0, -1));
        field("topics.assignments", Draw.mostly((Object) null, 0, 1, 2));
        field("topics.assignments.broker_ids", Draw.mostly(1, 0, 2));
        field("topics.assignments.broker_ids.each", Draw.mostly(1, 2, 9, -1));
        field("timeout_ms", Draw.oneOf(10_000));
        field("validate_only", Draw.oneOf(true));
        unordered("results");
    }

    /** As in Kafka with ZooKeeper, only the controller serves this request. */
    @Override
    int broker(Dice dice) {
        return 1;
    }
}

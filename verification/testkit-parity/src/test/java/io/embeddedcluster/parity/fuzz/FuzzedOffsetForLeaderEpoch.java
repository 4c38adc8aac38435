package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the end offsets of leader epochs. */
final class FuzzedOffsetForLeaderEpoch extends FuzzedApi {

    FuzzedOffsetForLeaderEpoch() {
        super(ApiKeys.OFFSET_FOR_LEADER_EPOCH);
        field("replica_id", Draw.mostly(-1, -2, 2));
        field("topics.topic", World::drawTopic);
        field("topics.partitions.partition", Draw.mostly(0, 1, 2, -1));
        field("topics.partitions.current_leader_epoch", Draw.mostly(-1, 0, 1, -2));
        field("topics.partitions.leader_epoch", Draw.oneOf(0, 0, 1, 2, -1, -2, Integer.MAX_VALUE));
    }
}

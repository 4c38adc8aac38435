package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for elections that are not necessary. */
final class FuzzedElectLeaders extends FuzzedApi {

    FuzzedElectLeaders() {
        super(ApiKeys.ELECT_LEADERS);
        field("election_type", Draw.mostly(0, 1, 2, -1));
        field("topic_partitions", Draw.oneOf(0, 1, 2));
        field("topic_partitions.topic", World::drawTopic);
        field("topic_partitions.partitions.each", Draw.oneOf(0, 1, -1));
        field("timeout_ms", Draw.oneOf(20_000));
    }
}

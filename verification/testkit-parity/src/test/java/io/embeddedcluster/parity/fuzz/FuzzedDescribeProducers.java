package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the producers that have written to a partition. */
final class FuzzedDescribeProducers extends FuzzedApi {

    FuzzedDescribeProducers() {
        super(ApiKeys.DESCRIBE_PRODUCERS);
        field("topics.name", World::drawTopic);
        field("topics.partition_indexes.each", Draw.oneOf(0, 1, -1));
        unordered("active_producers");
    }
}

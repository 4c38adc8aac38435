package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for partitions that are being reassigned. There are none. */
final class FuzzedListPartitionReassignments extends FuzzedApi {

    FuzzedListPartitionReassignments() {
        super(ApiKeys.LIST_PARTITION_REASSIGNMENTS);
        field("timeout_ms", Draw.oneOf(20_000));
        field("topics", Draw.oneOf(null, 0, 1, 2));
        field("topics.name", World::drawTopic);
        field("topics.partition_indexes.each", Draw.oneOf(0, 1, -1));
    }
}

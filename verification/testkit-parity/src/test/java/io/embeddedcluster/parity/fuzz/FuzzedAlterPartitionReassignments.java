package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Sends reassignments that are impossible. */
final class FuzzedAlterPartitionReassignments extends FuzzedApi {

    FuzzedAlterPartitionReassignments() {
        super(ApiKeys.ALTER_PARTITION_REASSIGNMENTS);
        field("timeout_ms", Draw.oneOf(20_000));
        field("topics.name", World::drawTopic);
        field("topics.partitions.partition_index", Draw.mostly(0, 1, 7, -1));
        field("topics.partitions.replicas", Draw.oneOf(null, 0, 1, 2));
        field("topics.partitions.replicas.each", Draw.oneOf(9, -1));
    }
}

package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Asks for the quorum of partitions that have none. The servers that store the metadata differ, so they are not compared. */
final class FuzzedDescribeQuorum extends FuzzedApi {

    FuzzedDescribeQuorum() {
        super(ApiKeys.DESCRIBE_QUORUM);
        field("topics.topic_name", World::drawTopic);
        field("topics.partitions.partition_index", Draw.oneOf(0, 1, -1));
    }
}

package io.embeddedcluster.parity.fuzz;

import org.apache.kafka.common.protocol.ApiKeys;

/** Sends requests to move replicas to a directory that does not exist. */
final class FuzzedAlterReplicaLogDirs extends FuzzedApi {

    FuzzedAlterReplicaLogDirs() {
        super(ApiKeys.ALTER_REPLICA_LOG_DIRS);
        field("dirs.path", Draw.oneOf("/elsewhere", ""));
        field("dirs.topics.name", World::drawTopic);
        field("dirs.topics.partitions.each", Draw.oneOf(0, 1, -1));
        unordered("results", "partitions");
    }
}

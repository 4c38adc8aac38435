package io.embeddedcluster.internal.kafka.fetcher;

import io.embeddedcluster.internal.kafka.log.PartitionLog;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.kafka.replica.FollowerReplica;

/**
 * A replica of this broker that follows a leader.
 *
 * @param topicPartition its partition
 * @param topicId the topic's id
 * @param log the log to which fetched records are appended
 * @param follower decides what to fetch and when to truncate the log
 * @param throttle slows the replica down while it is not in sync
 */
public record FollowedReplica(
        TopicPartition topicPartition,
        Uuid topicId,
        PartitionLog log,
        FollowerReplica follower,
        FollowerThrottle throttle) {}

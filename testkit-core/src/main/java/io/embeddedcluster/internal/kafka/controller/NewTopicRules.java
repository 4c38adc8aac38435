package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.config.InvalidConfigException;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.log.LogConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicName;
import io.embeddedcluster.internal.kafka.znode.TopicCreation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Checks new topics. Error codes, their order and the messages are those of Apache Kafka 4.
 */
final class NewTopicRules {

    private final Host host;
    private final Supplier<BrokerConfig> config;

    NewTopicRules(Host host, Supplier<BrokerConfig> config) {
        this.host = host;
        this.config = config;
    }

    /** {@return whether the topics of one request have more partitions than Kafka accepts in one request} */
    boolean exceedPartitionLimit(List<NewTopic> topics) {
        return topics.stream()
                        .filter(topic -> !topic.name().equals(TopicName.CLUSTER_METADATA))
                        .mapToLong(this::partitionCount)
                        .sum()
                > BrokerConfig.MAX_PARTITIONS_PER_REQUEST;
    }

    private int partitionCount(NewTopic topic) {
        if (!topic.assignments().isEmpty()) {
            return topic.assignments().size();
        }
        return topic.partitionCount() == NewTopic.DEFAULT
                ? config.get().numPartitions()
                : Math.max(0, topic.partitionCount());
    }

    static ApiError tooMany() {
        return new ApiError(ErrorCode.POLICY_VIOLATION, "Excessively large number of partitions per request.");
    }

    /**
     * Returns the topic with its replicas and its id.
     *
     * @throws ApiException if the topic is not allowed
     */
    TopicCreation check(NewTopic topic, Placement brokers) {
        checkName(topic.name(), brokers.image());
        SortedMap<String, String> settings = settings(topic);
        SortedMap<Integer, List<Integer>> replicas =
                topic.assignments().isEmpty() ? automatic(topic, brokers) : manual(topic, brokers);
        return new TopicCreation(topic.name(), TopicIds.next(host), replicas, settings);
    }

    private static void checkName(String name, MetadataImage image) {
        if (name.equals(TopicName.CLUSTER_METADATA)) {
            throw new ApiException(ErrorCode.INVALID_REQUEST, "Creation of internal topic " + name + " is prohibited.");
        }
        if (image.topics().containsKey(name)) {
            throw new ApiException(ErrorCode.TOPIC_ALREADY_EXISTS, exists(name));
        }
        Optional<String> complaint = TopicName.complaint(name);
        if (complaint.isPresent()) {
            throw new ApiException(ErrorCode.INVALID_TOPIC_EXCEPTION, complaint.get());
        }
        Optional<String> colliding = TopicName.colliding(name, image.topics().keySet());
        if (colliding.isPresent()) {
            throw new ApiException(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "Topic '" + name + "' collides with existing topic: " + colliding.get());
        }
    }

    static String exists(String name) {
        return "Topic '" + name + "' already exists.";
    }

    private SortedMap<String, String> settings(NewTopic topic) {
        List<String> nulls = new ArrayList<>();
        SortedMap<String, String> settings = new TreeMap<>();
        for (NewTopic.Setting entry : topic.settings()) {
            String value = entry.valueOrNull();
            if (value == null) {
                nulls.add(entry.name());
            } else {
                settings.put(entry.name(), value);
            }
        }
        if (!nulls.isEmpty()) {
            throw new ApiException(
                    ErrorCode.INVALID_CONFIG, "Null value not supported for topic configs: " + String.join(",", nulls));
        }
        try {
            LogConfig.validate(settings, config.get());
        } catch (InvalidConfigException e) {
            throw new ApiException(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
        }
        return settings;
    }

    private SortedMap<Integer, List<Integer>> automatic(NewTopic topic, Placement brokers) {
        int factor = topic.replicationFactor();
        int partitions = topic.partitionCount();
        if (factor < NewTopic.DEFAULT || factor == 0) {
            throw new ApiException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        if (partitions < NewTopic.DEFAULT || partitions == 0) {
            throw new ApiException(
                    ErrorCode.INVALID_PARTITIONS, "Number of partitions was set to an invalid non-positive value.");
        }
        int actualFactor = factor == NewTopic.DEFAULT ? config.get().defaultReplicationFactor() : factor;
        int actualPartitions = partitions == NewTopic.DEFAULT ? config.get().numPartitions() : partitions;
        if (actualFactor > brokers.brokerCount()) {
            throw new ApiException(
                    ErrorCode.INVALID_REPLICATION_FACTOR, tooFewBrokers(actualFactor, brokers.brokerCount()));
        }
        return brokers.assign(actualPartitions, actualFactor, host.random("replica-assignment"));
    }

    /** Returns Kafka's message for a replication factor that is higher than the number of brokers. */
    static String tooFewBrokers(int factor, int registered) {
        return "Unable to replicate the partition " + factor + " time(s): The target replication factor of " + factor
                + " cannot be reached because only " + registered + " broker(s) are registered.";
    }

    private static SortedMap<Integer, List<Integer>> manual(NewTopic topic, Placement brokers) {
        if (topic.replicationFactor() != NewTopic.DEFAULT) {
            throw new ApiException(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but replication factor was not set to -1.");
        }
        if (topic.partitionCount() != NewTopic.DEFAULT) {
            throw new ApiException(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but numPartitions was not set to -1.");
        }
        SortedMap<Integer, List<Integer>> replicas = new TreeMap<>();
        int factor = 0;
        for (NewTopic.Assignment assignment : topic.assignments()) {
            int partition = assignment.partition();
            if (replicas.containsKey(partition)) {
                throw invalidAssignment("Found multiple manual partition assignments for partition " + partition);
            }
            checkReplicas(assignment, factor, brokers);
            factor = assignment.replicas().size();
            replicas.put(partition, assignment.replicas());
        }
        for (int partition = 0; partition < replicas.size(); partition++) {
            if (!replicas.containsKey(partition)) {
                throw invalidAssignment("partitions should be a consecutive 0-based integer sequence");
            }
        }
        return replicas;
    }

    private static void checkReplicas(NewTopic.Assignment assignment, int factor, Placement brokers) {
        List<Integer> nodeIds = assignment.replicas();
        if (nodeIds.isEmpty()) {
            throw invalidAssignment("The manual partition assignment includes an empty replica list.");
        }
        Integer previous = null;
        for (Integer nodeId : nodeIds.stream().sorted().toList()) {
            if (!brokers.has(nodeId)) {
                throw invalidAssignment("The manual partition assignment includes broker " + nodeId
                        + ", but no such broker is registered.");
            }
            if (nodeId.equals(previous)) {
                throw invalidAssignment(
                        "The manual partition assignment includes the broker " + previous + " more than once.");
            }
            previous = nodeId;
        }
        if (factor != 0 && nodeIds.size() != factor) {
            throw invalidAssignment("The manual partition assignment includes a partition with " + nodeIds.size()
                    + " replica(s), but this is not consistent with previous partitions, which have " + factor
                    + " replica(s).");
        }
        if (new TreeSet<>(nodeIds).stream().noneMatch(brokers.image()::isEligibleForIsr)) {
            throw invalidAssignment("All brokers specified in the manual partition assignment for partition "
                    + assignment.partition() + " are fenced or in controlled shutdown.");
        }
    }

    private static ApiException invalidAssignment(String message) {
        return new ApiException(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
    }
}

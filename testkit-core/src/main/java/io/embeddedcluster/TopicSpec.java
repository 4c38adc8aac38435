package io.embeddedcluster;

import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of a topic.
 *
 * @param name the name of the topic
 * @param partitions the number of partitions, 1 to {@value #MAX_PARTITIONS}
 * @param replicationFactor the number of replicas of each partition, from 1 to the number of brokers
 * @param config topic configs; the key is the name, for example {@code min.insync.replicas}
 */
public record TopicSpec(String name, int partitions, int replicationFactor, Map<String, String> config) {

    /**
     * The number of partitions of a topic that a test declares, for example with {@code @Topic}. With more partitions, the declaration
     * throws an {@code IllegalArgumentException}. Kafka's {@code Admin} can create a larger topic.
     */
    @Limit("Kafka")
    public static final int MAX_PARTITIONS = 1_000;

    /**
     * Checks the values as far as this is possible without a cluster.
     *
     * @throws IllegalArgumentException if a number is out of range, or the name is blank
     */
    public TopicSpec {
        if (name.isBlank()) {
            throw new IllegalArgumentException("topic name: \"" + name + "\" (expected: not blank)");
        }
        if (partitions < 1 || partitions > MAX_PARTITIONS) {
            throw new IllegalArgumentException(
                    "topic " + name + ": partitions: " + partitions + " (expected: 1 to " + MAX_PARTITIONS + ")");
        }
        if (replicationFactor < 1 || replicationFactor > Short.MAX_VALUE) {
            throw new IllegalArgumentException("topic " + name + ": replicationFactor: " + replicationFactor
                    + " (expected: 1 to the number of brokers)");
        }
        config = Collections.unmodifiableMap(new TreeMap<>(config));
    }

    /** {@return a topic without configs} */
    public static TopicSpec of(String name, int partitions, int replicationFactor) {
        return new TopicSpec(name, partitions, replicationFactor, Map.of());
    }

    /** {@return this topic with one more config} */
    public TopicSpec withConfig(String key, String value) {
        Map<String, String> changed = new TreeMap<>(config);
        changed.put(key, value);
        return new TopicSpec(name, partitions, replicationFactor, changed);
    }

    ClusterPlan.Topic planned() {
        return new ClusterPlan.Topic(name, partitions, replicationFactor, config);
    }
}

package io.embeddedcluster.junit5.jqwik;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.TopicSpec;

/**
 * The size of a cluster, for an application that must work on clusters of any size. jqwik chooses each number from 1 to 3.
 *
 * @param brokers the number of brokers
 * @param quorum the number of quorum nodes
 * @param partitions the number of partitions of each topic
 * @param replicationFactor the number of replicas of each partition, at most {@code brokers}
 */
public record ClusterShape(int brokers, int quorum, int partitions, int replicationFactor) {

    /** {@return a builder for such a cluster with these topics; the property starts the cluster and closes it} */
    public ClusterBuilder builder(String... topics) {
        ClusterBuilder builder = Cluster.builder().brokers(brokers).quorum(quorum);
        for (String topic : topics) {
            builder.topic(TopicSpec.of(topic, partitions, replicationFactor));
        }
        return builder;
    }
}

package io.embeddedcluster.internal.kafka.simulation;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.Comparator;

/**
 * A partition of a topic with a certain id.
 *
 * @param topicId the topic's id, which is new if the topic is created again
 * @param topic the topic's name
 * @param number the partition's index, from 0
 */
record Partition(Uuid topicId, String topic, int number) implements Comparable<Partition> {

    private static final Comparator<Partition> ORDER = Comparator.comparing(Partition::topic)
            .thenComparing(Partition::topicId)
            .thenComparingInt(Partition::number);

    TopicPartition topicPartition() {
        return new TopicPartition(topic, number);
    }

    @Override
    public int compareTo(Partition other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return topic + "-" + number;
    }
}

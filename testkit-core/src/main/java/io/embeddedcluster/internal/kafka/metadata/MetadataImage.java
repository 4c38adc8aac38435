package io.embeddedcluster.internal.kafka.metadata;

import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A broker's knowledge of the cluster at one moment. Immutable: each change makes a new image.
 *
 * <p>For the same topic id, a leader epoch is never lower than in an earlier image.
 *
 * @param clusterId the cluster's id; empty until it has been read
 * @param controllerId node id of the controller, or {@link #NO_CONTROLLER}
 * @param controllerEpoch the controller's epoch; 0 if there never was a controller
 * @param brokers the registered brokers; the key is the node id
 * @param topics all topics, including topics that are marked for deletion but still exist; the key is the name
 * @param configs the dynamic configs of brokers, groups and client metrics
 * @param topicsToDelete the topic names below {@code /admin/delete_topics}
 * @param topicDeletions the topics that were deleted recently
 * @param topicsById the names of the topics; the key is the topic id
 */
public record MetadataImage(
        String clusterId,
        int controllerId,
        int controllerEpoch,
        SortedMap<Integer, BrokerRegistration> brokers,
        SortedMap<String, TopicImage> topics,
        DynamicConfigs configs,
        SortedSet<String> topicsToDelete,
        TopicDeletions topicDeletions,
        SortedMap<Uuid, String> topicsById) {

    /** The cluster has no controller. */
    public static final int NO_CONTROLLER = -1;

    /** The image before a broker has read anything. */
    public static final MetadataImage EMPTY = of(
            "",
            NO_CONTROLLER,
            0,
            new TreeMap<>(),
            new TreeMap<>(),
            DynamicConfigs.NONE,
            new TreeSet<>(),
            TopicDeletions.NONE);

    public MetadataImage {
        brokers = Collections.unmodifiableSortedMap(new TreeMap<>(brokers));
        topics = SharedMap.copyOf(topics);
        topicsToDelete = Collections.unmodifiableSortedSet(new TreeSet<>(topicsToDelete));
        topicsById = SharedMap.copyOf(topicsById);
    }

    /** Returns an image, with the index by topic id that follows from the topics. */
    public static MetadataImage of(
            String clusterId,
            int controllerId,
            int controllerEpoch,
            SortedMap<Integer, BrokerRegistration> brokers,
            SortedMap<String, TopicImage> topics,
            DynamicConfigs configs,
            SortedSet<String> topicsToDelete,
            TopicDeletions topicDeletions) {
        SortedMap<Uuid, String> byId = new TreeMap<>();
        for (TopicImage topic : topics.values()) {
            if (!topic.topicId().equals(Uuid.ZERO)) {
                byId.put(topic.topicId(), topic.name());
            }
        }
        return new MetadataImage(
                clusterId,
                controllerId,
                controllerEpoch,
                brokers,
                topics,
                configs,
                topicsToDelete,
                topicDeletions,
                byId);
    }

    /** {@return the names of the topics that are new, changed or gone since the earlier image; unchanged topics cost no time} */
    public SortedSet<String> topicsChangedSince(MetadataImage earlier) {
        return SharedMap.copyOf(topics).changedSince(SharedMap.copyOf(earlier.topics));
    }

    /** {@return whether there is a controller} */
    public boolean hasController() {
        return controllerId != NO_CONTROLLER;
    }

    /** {@return the broker with this node id; empty if it is not registered} */
    public Optional<BrokerRegistration> broker(int nodeId) {
        return Optional.ofNullable(brokers.get(nodeId));
    }

    /** {@return whether the broker is registered} */
    public boolean isAlive(int nodeId) {
        return brokers.containsKey(nodeId);
    }

    /** Returns whether a leader may add the broker to an ISR: it is registered and not shutting down. */
    public boolean isEligibleForIsr(int nodeId) {
        BrokerRegistration broker = brokers.get(nodeId);
        return broker != null && !broker.isShuttingDown();
    }

    /** {@return the topic with this name} */
    public Optional<TopicImage> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /** {@return the topic with this id} */
    public Optional<TopicImage> topic(Uuid topicId) {
        String name = topicsById.get(topicId);
        return name == null ? Optional.empty() : topic(name);
    }

    /** {@return the partition; empty if it does not exist} */
    public Optional<PartitionImage> partition(TopicPartition topicPartition) {
        return topic(topicPartition.topic()).flatMap(topic -> topic.partition(topicPartition.partition()));
    }
}

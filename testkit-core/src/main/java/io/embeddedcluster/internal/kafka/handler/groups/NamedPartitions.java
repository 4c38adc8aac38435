package io.embeddedcluster.internal.kafka.handler.groups;

import static io.embeddedcluster.internal.kafka.acl.Operation.READ;
import static io.embeddedcluster.internal.kafka.acl.ResourceKind.TOPIC;

import io.embeddedcluster.internal.kafka.acl.Rights;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the partitions that an offset commit names. A missing partition gets its own error, independent of the other partitions.
 */
final class NamedPartitions {

    private final MetadataImage image;
    private final boolean isById;
    private final Rights rights;

    /** An ACL can change while the commit is written. The response must show the decision that was made before. */
    private final Map<String, Boolean> readable = new TreeMap<>();

    /**
     * Begins for one request.
     *
     * @param isById whether the request names topics by id
     * @param rights what the client may do; it commits offsets only for topics that it may read
     */
    NamedPartitions(MetadataImage image, boolean isById, Rights rights) {
        this.image = image;
        this.isById = isById;
        this.rights = rights;
    }

    /** {@return the topic; empty if the partition does not exist, or if the client may not read it} */
    Optional<TopicImage> find(String name, Uuid topicId, int partition) {
        return topic(name, topicId).filter(topic -> topic.partition(partition).isPresent() && mayRead(topic.name()));
    }

    @SuppressWarnings("ReferenceEquality") // only the same object counts
    private boolean mayRead(String topic) {
        return rights == Rights.ALL || readable.computeIfAbsent(topic, name -> !rights.refuses(READ, TOPIC, name));
    }

    private Optional<TopicImage> topic(String name, Uuid topicId) {
        return isById ? image.topic(topicId) : image.topic(name);
    }

    /** {@return the result of an existing partition, or the error for a missing one} */
    ErrorCode result(String name, Uuid topicId, int partition, Function<TopicPartition, ErrorCode> results) {
        if (isById && topic(name, topicId).isEmpty()) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        if (!mayRead(isById ? topic(name, topicId).orElseThrow().name() : name)) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        return find(name, topicId, partition)
                .map(topic -> results.apply(new TopicPartition(topic.name(), partition)))
                .orElse(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }
}

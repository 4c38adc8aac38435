package io.embeddedcluster.internal.kafka.coordinator.sharestate;

import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Names a share-partition: one partition of a topic, as one share group consumes it. */
public record SharePartitionKey(String groupId, Uuid topicId, int partition) {

    private static final Pattern TEXT = Pattern.compile("(?s).+:[\\w-]{22}:[+-]?\\d{1,9}");

    /** {@return whether a key of FindCoordinator names a share-partition} */
    public static boolean isValid(String coordinatorKey) {
        return TEXT.matcher(coordinatorKey).matches();
    }

    /** {@return the key for FindCoordinator, whose hash selects the share coordinator} */
    public String coordinatorKey() {
        return groupId + ":" + topicId + ":" + partition;
    }

    /** {@return the partition with the name of its topic; empty if it does not exist} */
    public Optional<TopicPartition> find(MetadataImage image) {
        return image.topic(topicId)
                .filter(topic -> topic.partition(partition).isPresent())
                .map(topic -> new TopicPartition(topic.name(), partition));
    }

    /** Returns the topics of a response, each with its partitions, in the order of the answers. */
    public static <A, P, T> List<T> byTopic(
            List<Uuid> emptyTopics,
            Map<SharePartitionKey, A> answers,
            BiFunction<SharePartitionKey, A, P> partition,
            BiFunction<Uuid, List<P>, T> topic) {
        Map<Uuid, List<P>> topics = new LinkedHashMap<>();
        emptyTopics.forEach(topicId -> topics.put(topicId, new ArrayList<>()));
        answers.forEach((key, answer) ->
                topics.computeIfAbsent(key.topicId, id -> new ArrayList<>()).add(partition.apply(key, answer)));
        return topics.entrySet().stream()
                .map(entry -> topic.apply(entry.getKey(), entry.getValue()))
                .toList();
    }
}

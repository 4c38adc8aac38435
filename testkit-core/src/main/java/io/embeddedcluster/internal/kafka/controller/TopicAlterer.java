package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ApiError;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import io.embeddedcluster.internal.kafka.znode.ZnodeJson;
import io.embeddedcluster.internal.kafka.znode.ZnodePaths;
import io.embeddedcluster.internal.kafka.znode.ZnodeStore;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Adds partitions to topics. It writes znodes on the broker that gets the request, as Kafka's own tools did. The controller sees the new
 * partitions and elects their leaders.
 *
 * <p>Threading: the broker's event loop.
 */
public final class TopicAlterer {

    private final Host host;
    private final MetadataWatcher watcher;
    private final ZnodeEditor znodes;
    private final KafkaRelease release;

    public TopicAlterer(Host host, ZnodeStore tree, MetadataWatcher watcher, KafkaRelease release) {
        this.release = release;
        this.host = host;
        this.watcher = watcher;
        this.znodes = new ZnodeEditor(tree, watcher);
    }

    /**
     * Adds partitions to a topic.
     *
     * @param count the new number of partitions
     * @param assignments the replicas of each new partition; empty if the broker chooses them
     * @param validateOnly whether to check the change without making it
     * @param quota gets the number of new partitions, and returns whether the client may create them
     * @param callback gets the result once. After a success, this broker's image has the change
     */
    public void addPartitions(
            String topic,
            int count,
            Optional<List<List<Integer>>> assignments,
            boolean validateOnly,
            IntPredicate quota,
            Consumer<ApiError> callback) {
        MetadataImage image = watcher.image();
        Placement brokers = Placement.of(watcher, release);
        Optional<ApiError> refusal = refusal(brokers, topic, count, assignments);
        if (refusal.isPresent()) {
            callback.accept(refusal.get());
            return;
        }
        TopicImage known = image.topic(topic).orElseThrow();
        boolean isAdmitted = quota.test(count - known.partitions().size());
        if (!isAdmitted || validateOnly) {
            callback.accept(isAdmitted ? ApiError.NONE : TopicAdmin.QUOTA_EXCEEDED);
            return;
        }
        TreeMap<Integer, List<Integer>> replicas = new TreeMap<>();
        known.partitions().forEach(partition -> replicas.put(partition.partition(), partition.replicas()));
        SortedMap<Integer, List<Integer>> before = new TreeMap<>(replicas);
        int present = replicas.size();
        List<List<Integer>> added = assignments.orElseGet(
                () -> List.copyOf(brokers.assign(count - present, factor(known), host.random("replica-assignment"))
                        .values()));
        for (int i = 0; i < added.size(); i++) {
            replicas.put(present + i, added.get(i));
        }
        boolean[] isOutdated = {false};
        znodes.edit(
                ZnodePaths.topic(topic),
                stored -> {
                    ZnodeJson.Assignment now = ZnodeJson.topic(topic, stored);
                    isOutdated[0] =
                            !now.replicas().equals(before) || !now.topicId().equals(known.topicId());
                    return isOutdated[0]
                            ? Optional.empty()
                            : Optional.of(ZnodeJson.topic(known.topicId(), replicas, now.reassignments()));
                },
                result -> {
                    if (isOutdated[0]) {
                        // The topic has changed meanwhile: start again with its present partitions.
                        watcher.whenCaughtUp(() ->
                                addPartitions(topic, count, assignments, false, countedAlready -> true, callback));
                    } else {
                        callback.accept(result);
                    }
                });
    }

    private static Optional<ApiError> refusal(
            Placement brokers, String topic, int count, Optional<List<List<Integer>>> assignments) {
        Optional<TopicImage> known = brokers.image().topic(topic);
        if (known.isEmpty()) {
            return Optional.of(new ApiError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
        }
        int present = known.get().partitions().size();
        if (count == present) {
            return invalid("Topic already has " + present + " partition(s).");
        }
        if (count < present) {
            return invalid("The topic " + topic + " currently has " + present + " partition(s); " + count
                    + " would not be an increase.");
        }
        List<List<Integer>> manual = assignments.orElse(List.of());
        if (assignments.isPresent() && manual.size() != count - present) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "Attempted to add " + (count - present) + " additional partition(s), but only " + manual.size()
                            + " assignment(s) were specified."));
        }
        int factor = factor(known.get());
        if (assignments.isEmpty() && factor > brokers.brokerCount()) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_REPLICATION_FACTOR, NewTopicRules.tooFewBrokers(factor, brokers.brokerCount())));
        }
        if (manual.stream().anyMatch(replicas -> replicas.size() != factor)) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "The manual partition assignment includes a partition whose number of replicas is not " + factor
                            + ", which the present partitions have."));
        }
        boolean namesUnknown = manual.stream()
                .anyMatch(replicas -> replicas.stream().noneMatch(brokers.image()::isAlive)
                        || !replicas.stream().allMatch(brokers::has)
                        || replicas.stream().distinct().count() < replicas.size());
        return namesUnknown
                ? Optional.of(
                        new ApiError(
                                ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                                "The manual partition assignment includes an unknown broker, the same twice, or no running broker."))
                : Optional.empty();
    }

    /** Returns the replication factor of the present partitions. */
    private static int factor(TopicImage topic) {
        return topic.partition(0).map(PartitionImage::replicas).map(List::size).orElse(1);
    }

    private static Optional<ApiError> invalid(String message) {
        return Optional.of(new ApiError(ErrorCode.INVALID_PARTITIONS, message));
    }
}

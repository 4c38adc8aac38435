package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.TopicConfig;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.ErrorCode;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.rules.BrokerRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Moves partitions to other brokers when administrators request it. The topic's znode contains running reassignments, so the next
 * controller can continue them.
 *
 * <p>Threading: the broker's event loop.
 */
public final class Reassignments {

    /** The pause before a failed write is repeated, unless a change of the metadata comes first. */
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    /** The states of these partitions are in one write, whose length the server limits. */
    private static final int PARTITIONS_PER_WRITE = 500;

    private final Timers timers;
    private final Controller controller;
    private final Supplier<BrokerConfig> config;
    private final BrokerRules rules;
    private final AssignmentWriter writer;
    private final Supplier<Placement> brokers;
    /** The topics for which the end of a reassignment is being written. */
    private final Set<String> completing = new TreeSet<>();

    /** The topics that have a reassignment in the image {@link #seen}. */
    private final Set<String> reassigning = new TreeSet<>();

    private MetadataImage seen = MetadataImage.EMPTY;

    Reassignments(
            Timers timers,
            Controller controller,
            Supplier<BrokerConfig> config,
            BrokerRules rules,
            AssignmentWriter writer,
            Supplier<Placement> brokers) {
        this.brokers = brokers;
        this.timers = timers;
        this.controller = controller;
        this.config = config;
        this.rules = rules;
        this.writer = writer;
    }

    /**
     * Starts or cancels the reassignment of partitions.
     *
     * @param mayChangeFactor whether a partition may get another number of replicas
     * @param callback gets the result of each target once, in their order, when the change is written. At that time the new replicas are
     *     not in sync yet
     */
    public void alter(List<ReplicaTarget> targets, boolean mayChangeFactor, Consumer<List<ErrorCode>> callback) {
        ErrorCode[] results = new ErrorCode[targets.size()];
        Set<String> topics = new TreeSet<>();
        targets.forEach(target -> topics.add(target.partition().topic()));
        int[] open = {topics.size()};
        if (topics.isEmpty()) {
            callback.accept(List.of());
        }
        topics.forEach(name ->
                writer.change(name, image -> moved(name, targets, mayChangeFactor, image, results), error -> {
                    for (int i = 0; i < results.length; i++) {
                        if (error != ErrorCode.NONE
                                && targets.get(i).partition().topic().equals(name)) {
                            results[i] = error;
                        }
                    }
                    if (--open[0] == 0) {
                        callback.accept(List.of(results));
                    }
                }));
    }

    /** Returns the partitions of a topic that change, and sets the result of each target. */
    private SortedMap<Integer, PartitionImage> moved(
            String topic,
            List<ReplicaTarget> targets,
            boolean mayChangeFactor,
            MetadataImage image,
            ErrorCode[] results) {
        SortedMap<Integer, PartitionImage> moved = new TreeMap<>();
        for (int i = 0; i < results.length; i++) {
            TopicPartition id = targets.get(i).partition();
            if (!id.topic().equals(topic)) {
                continue;
            }
            Optional<List<Integer>> target = targets.get(i).nodeIds();
            // If a request names a partition twice, both changes apply, one after the other.
            PartitionImage partition = moved.containsKey(id.partition())
                    ? moved.get(id.partition())
                    : image.partition(id).orElse(null);
            results[i] = partition == null
                    ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                    : check(partition, target, mayChangeFactor, image, topic);
            if (partition != null && results[i] == ErrorCode.NONE) {
                moved.put(
                        id.partition(),
                        target.map(nodeIds -> ReplicaMove.begin(partition, nodeIds, reliable(image, partition)))
                                .orElseGet(() -> ReplicaMove.cancel(partition)));
            }
        }
        return moved;
    }

    private ErrorCode check(
            PartitionImage partition,
            Optional<List<Integer>> target,
            boolean mayChangeFactor,
            MetadataImage image,
            String topic) {
        if (target.isEmpty()) {
            return partition.reassignment().isUnderWay()
                    ? checkCancellation(partition, image, topic)
                    : ErrorCode.NO_REASSIGNMENT_IN_PROGRESS;
        }
        List<Integer> nodeIds = target.get();
        boolean areKnown = nodeIds.stream().allMatch(id -> brokers.get().has(id) || partition.isReplica(id));
        if (nodeIds.isEmpty() || !areKnown || new TreeSet<>(nodeIds).size() < nodeIds.size()) {
            return ErrorCode.INVALID_REPLICA_ASSIGNMENT;
        }
        int factor = partition.replicas().size()
                - partition.reassignment().removing().size();
        return mayChangeFactor || nodeIds.size() == factor ? ErrorCode.NONE : ErrorCode.INVALID_REPLICATION_FACTOR;
    }

    /** If only new replicas are in sync, a cancellation may lose records. So it needs permission for unclean elections. */
    private ErrorCode checkCancellation(PartitionImage partition, MetadataImage image, String topic) {
        boolean isClean = !ReplicaMove.cancel(partition).isr().isEmpty();
        boolean isUncleanAllowed = image.topic(topic)
                .map(known -> TopicConfig.of(known.config(), config.get()).isUncleanLeaderElectionEnabled())
                .orElse(false);
        return isClean || isUncleanAllowed ? ErrorCode.NONE : ErrorCode.INVALID_REPLICA_ASSIGNMENT;
    }

    /** Ends each reassignment whose new replicas are all in sync, unless that is already being written. */
    void run(MetadataImage image) {
        for (String name : image.topicsChangedSince(seen)) {
            if (image.topic(name)
                    .filter(topic -> topic.partitions().stream()
                            .anyMatch(partition -> partition.reassignment().isUnderWay()))
                    .isPresent()) {
                reassigning.add(name);
            } else {
                reassigning.remove(name);
            }
        }
        seen = image;
        for (String name : List.copyOf(reassigning)) {
            if (!image.topicsToDelete().contains(name)
                    && !completed(image, image.topic(name).orElseThrow()).isEmpty()
                    && completing.add(name)) {
                writer.change(
                        name,
                        now -> now.topic(name)
                                .map(there -> completed(now, there))
                                .orElseGet(TreeMap::new),
                        error -> {
                            completing.remove(name);
                            if (error == ErrorCode.NONE) {
                                controller.actWhenCaughtUp();
                            } else {
                                timers.schedule(RETRY_PAUSE, controller::actWhenCaughtUp);
                            }
                        });
            }
        }
    }

    private IntPredicate reliable(MetadataImage image, PartitionImage partition) {
        Liveness liveness = Liveness.of(image, partition, rules);
        return nodeId -> liveness.isEligible(nodeId) && liveness.hasAllRecords(nodeId);
    }

    private SortedMap<Integer, PartitionImage> completed(MetadataImage image, TopicImage topic) {
        SortedMap<Integer, PartitionImage> completed = new TreeMap<>();
        for (PartitionImage partition : topic.partitions()) {
            if (partition.reassignment().isUnderWay() && completed.size() < PARTITIONS_PER_WRITE) {
                ReplicaMove.complete(partition, reliable(image, partition))
                        .ifPresent(there -> completed.put(partition.partition(), there));
            }
        }
        return completed;
    }
}

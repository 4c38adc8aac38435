package io.embeddedcluster.internal.judge.check;

import io.embeddedcluster.check.Anomaly;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Checks everything that a cluster has promised to its clients. Threading: any thread except event loops. */
public final class ClusterCheck {

    /** The topic id of a batch if the broker no longer knew the topic. */
    private static final String NO_TOPIC_ID = Uuid.ZERO.toString();

    private final ClusterTruth truth;

    /** Prepares a check. */
    public ClusterCheck(ClusterTruth truth) {
        this.truth = truth;
    }

    /**
     * Compares the promises to clients with the state of the nodes.
     *
     * @param withHistory adds the findings of the history
     * @throws EngineException if a node that the check needs does not answer
     * @throws NothingComparedException if no client has used the cluster
     */
    public CheckResult result(UnaryOperator<CheckResult> withHistory) {
        List<Anomaly> anomalies = new ArrayList<>();
        List<String> losses = new ArrayList<>();
        int partitions = 0;
        boolean hasRecords = truth.ledger().size() > 0;
        // Reads the promises first. Otherwise an acknowledgement by a new leader, after the metadata was read, would
        // look like a loss.
        SortedMap<String, SortedMap<Integer, List<AcknowledgedBatch>>> promised =
                truth.ledger().byTopic();
        for (Throwable defect : truth.defects()) {
            anomalies.add(new Anomaly("defect", "the testkit itself failed: " + defect));
        }
        for (TopicImage topic : image().topics().values()) {
            for (PartitionImage partition : topic.partitions()) {
                Optional<PartitionTruth> known = partitionTruth(
                        topic,
                        partition,
                        promised.getOrDefault(topic.topicId().toString(), Collections.emptySortedMap())
                                .getOrDefault(partition.partition(), List.of()));
                if (known.isPresent()) {
                    partitions++;
                    hasRecords |= known.get().leader().highWatermark() > 0
                            || !known.get().leader().batches().isEmpty();
                    PartitionFindings found = PartitionChecker.check(known.get());
                    anomalies.addAll(found.anomalies());
                    found.allowedLosses()
                            .forEach((epoch, count) ->
                                    losses.add(count + " acknowledged batches of " + topic.name() + "-"
                                            + partition.partition()
                                            + " were lost by " + truth.uncleanElection(epoch)
                                            + ", which the topic allows"));
                } else if (!isDeleted(topic)) {
                    throw new EngineException("cannot check " + topic.name() + "-" + partition.partition()
                            + ": it has no running leader; wait for one before the check");
                }
            }
        }
        vanishedTopics(promised, anomalies);
        EnsembleTruth ensemble = ensemble();
        anomalies.addAll(EnsembleChecker.check(ensemble));
        String summary = partitions + " partitions, " + (truth.ledger().isFull() ? "only the first " : "")
                + truth.ledger().size() + " acknowledged batches, "
                + ensemble.replicas().size() + " quorum nodes"
                + losses.stream().map(loss -> "; " + loss).collect(Collectors.joining());
        return NothingComparedException.unless(
                hasRecords || truth.hasOtherWork(),
                withHistory.apply(new CheckResult(
                        anomalies.subList(0, Math.min(anomalies.size(), CheckResult.MAX_ANOMALIES)), summary)),
                "no client has written a record or used ZooKeeper (expected: a client that works with this cluster before the check)");
    }

    // Without a broker, the check would compare nothing and find nothing.
    private MetadataImage image() {
        if (!truth.hasBrokers()) {
            return MetadataImage.EMPTY;
        }
        return truth.image()
                .orElseThrow(
                        () -> new EngineException(
                                "cannot check: no broker answers that has read the metadata; start or resume one before the check"));
    }

    /** Finds topics with acknowledged batches that no broker knows any more, although no client asked for their deletion. */
    private void vanishedTopics(
            SortedMap<String, SortedMap<Integer, List<AcknowledgedBatch>>> promised, List<Anomaly> anomalies) {
        // First reads which topics exist, and then which were deleted: a topic that is deleted meanwhile is not
        // reported.
        Set<String> present = new TreeSet<>();
        truth.images()
                .forEach(image -> image.topicsById().keySet().forEach(topicId -> present.add(topicId.toString())));
        promised.forEach((topicId, byPartition) -> {
            List<AcknowledgedBatch> promises =
                    byPartition.values().stream().flatMap(List::stream).toList();
            if (!topicId.equals(NO_TOPIC_ID)
                    && !present.contains(topicId)
                    && !truth.ledger().isDeletionAsked(topicId)) {
                anomalies.add(new Anomaly(
                        "vanished-topic",
                        "topic "
                                + promises.get(0).topic() + " with id " + topicId
                                + " is gone although no client asked for its deletion; it had " + promises.size()
                                + " acknowledged batches, the first: " + promises.get(0)));
            }
        });
    }

    private EnsembleTruth ensemble() {
        EnsembleTruth ensemble = truth.ensemble();
        if (!truth.hasBrokers() && ensemble.replicas().isEmpty()) {
            throw new EngineException("cannot check: no quorum node answers; start or resume one before the check");
        }
        return ensemble;
    }

    /** {@return whether a topic was deleted since the check has read the metadata} */
    private boolean isDeleted(TopicImage topic) {
        MetadataImage now = image();
        return now.topic(topic.topicId()).isEmpty() || now.topicsToDelete().contains(topic.name());
    }

    /** {@return the data for the check of a partition; empty if its leader does not run} */
    private Optional<PartitionTruth> partitionTruth(
            TopicImage topic, PartitionImage image, List<AcknowledgedBatch> promised) {
        TopicPartition partition = new TopicPartition(topic.name(), image.partition());
        Optional<ReplicaLog> leader = Optional.of(image.leader())
                .filter(broker -> broker != PartitionImage.NO_LEADER)
                .flatMap(broker -> truth.leaderLog(broker, partition));
        List<ReplicaLog> followers = image.replicas().stream()
                .filter(broker -> broker != image.leader())
                .flatMap(broker -> truth.followerLog(broker, partition).stream())
                .toList();
        return leader.map(log -> new PartitionTruth(
                partition.topic(),
                partition.partition(),
                log,
                followers,
                promised,
                truth.ledger().released(topic.topicId().toString(), partition.partition()),
                truth.ledger().uncleanEpochs(topic.topicId().toString(), partition.partition())));
    }
}

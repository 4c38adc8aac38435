package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.admin.AdminTopics;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.judge.check.AcknowledgementLedger;
import io.embeddedcluster.internal.judge.check.ClusterTruth;
import io.embeddedcluster.internal.judge.check.EnsembleTruth;
import io.embeddedcluster.internal.judge.check.LogContent;
import io.embeddedcluster.internal.judge.check.ReplicaLog;
import io.embeddedcluster.internal.judge.promise.RecordsCompacted;
import io.embeddedcluster.internal.judge.promise.RecordsDeleted;
import io.embeddedcluster.internal.judge.promise.UncleanLeaderElected;
import io.embeddedcluster.internal.kafka.metadata.DynamicConfigs;
import io.embeddedcluster.internal.kafka.metadata.EligibleLeaders;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.metadata.PartitionImage;
import io.embeddedcluster.internal.kafka.metadata.Reassignment;
import io.embeddedcluster.internal.kafka.metadata.TopicDeletions;
import io.embeddedcluster.internal.kafka.metadata.TopicImage;
import io.embeddedcluster.internal.kafka.model.TopicPartition;
import io.embeddedcluster.internal.kafka.model.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

// Reference kafka#what-real-brokers-cannot-do: `cluster.check()` looks for each acknowledged record in the log files of
// the brokers. An unclean leader election may lose records, but the files do not show which election was unclean. So if
// a topic allows unclean elections, the check tolerates a loss at any election. In a compacted topic, it checks only
// the records of the active segment.
/**
 * Compares what real brokers have acknowledged with their files. The files also show which records a broker has deleted or compacted.
 * Nothing shows which election was unclean. So a topic that allows unclean elections may lose records in each new leader epoch.
 *
 * <p>Threading: one thread, which is no event loop.
 */
final class RealTruth implements ClusterTruth {

    private final ServerProcesses servers;
    private final AdminTopics topics;

    private final Map<String, TopicImage> images = new HashMap<>();
    private final Map<String, Config> configs = new HashMap<>();

    RealTruth(ServerProcesses servers, AdminTopics topics) {
        this.servers = servers;
        this.topics = topics;
    }

    /**
     * Runs after a replica was read, because the broker goes on meanwhile. Its cleaner replaces segments first, and writes its checkpoint later.
     * So in a compacted topic, all but the active segment may lack records.
     */
    private void learnWhatMayBeGone(int broker, TopicPartition partition, ReplicaFiles files) {
        String id =
                Objects.requireNonNull(images.get(partition.topic())).topicId().toString();
        NodeName node = NodeName.of("broker", broker);
        int number = partition.partition();
        long cleanable = setting(partition, "cleanup.policy").contains("compact") ? files.activeSegmentOffset() : 0;
        ledger().recordsDeleted(node, new RecordsDeleted(id, number, files.startOffset()));
        ledger().recordsCompacted(node, new RecordsCompacted(id, number, Math.max(cleanable, files.compactedEnd())));
        if (setting(partition, "unclean.leader.election.enable").equals("true")) {
            files.leaderEpochs()
                    .forEach(epoch -> ledger().uncleanLeaderElected(node, new UncleanLeaderElected(id, number, epoch)));
        }
    }

    private String setting(TopicPartition partition, String name) {
        return Objects.requireNonNull(configs.get(partition.topic())).get(name).value();
    }

    @Override
    public String uncleanElection(int leaderEpoch) {
        return "an unclean election in leader epoch " + leaderEpoch + " or later";
    }

    @Override
    public boolean hasBrokers() {
        return true;
    }

    @Override
    public List<Throwable> defects() {
        return servers.live().defects();
    }

    @Override
    public AcknowledgementLedger ledger() {
        return servers.ledger();
    }

    @Override
    public Optional<MetadataImage> image() {
        return topics.described().map(described -> {
            SortedMap<String, TopicImage> present = new TreeMap<>();
            described.forEach((name, topic) -> present.put(name, image(topic)));
            present.forEach(images::putIfAbsent);
            return MetadataImage.of(
                    "",
                    MetadataImage.NO_CONTROLLER,
                    0,
                    new TreeMap<>(),
                    present,
                    DynamicConfigs.NONE,
                    new TreeSet<>(),
                    TopicDeletions.NONE);
        });
    }

    private static TopicImage image(TopicDescription topic) {
        return new TopicImage(
                topic.name(),
                Uuid.parse(topic.topicId().toString()),
                new TreeMap<>(),
                topic.partitions().stream().map(RealTruth::image).toList());
    }

    private static PartitionImage image(TopicPartitionInfo partition) {
        return new PartitionImage(
                partition.partition(),
                partition.replicas().stream().map(Node::id).toList(),
                Reassignment.NONE,
                AdminTopics.leader(partition).orElse(PartitionImage.NO_LEADER),
                PartitionImage.UNKNOWN_EPOCH,
                partition.isr().stream().map(Node::id).toList(),
                EligibleLeaders.NONE,
                0,
                0,
                0);
    }

    @Override
    public List<MetadataImage> images() {
        return image().stream().toList();
    }

    @Override
    public Optional<ReplicaLog> leaderLog(int broker, TopicPartition partition) {
        configs.computeIfAbsent(partition.topic(), name -> topics.config(name).orElse(null));
        return topics.highWatermark(broker, partition.topic(), partition.partition())
                .filter(end -> configs.containsKey(partition.topic()))
                .map(end -> log(broker, partition, end))
                .map(log -> new ReplicaLog(
                        broker,
                        log.highWatermark(),
                        log.batches().stream()
                                .filter(batch -> batch.lastOffset() < log.highWatermark())
                                .toList(),
                        log.damage()));
    }

    @Override
    public Optional<ReplicaLog> followerLog(int broker, TopicPartition partition) {
        return servers.isResponsive(broker) && configs.containsKey(partition.topic())
                ? Optional.of(log(
                        broker,
                        partition,
                        servers.files(broker, partition.toString()).highWatermark()))
                : Optional.empty();
    }

    private ReplicaLog log(int broker, TopicPartition partition, long highWatermark) {
        return ReplicaLog.of(broker, highWatermark, read(broker, partition), BatchContents::of);
    }

    /** {@return all batches of a replica; empty if no broker answers} The topic must be in an {@link #image}. */
    Optional<LogContent> content(int broker, TopicPartition partition) {
        configs.computeIfAbsent(partition.topic(), name -> topics.config(name).orElse(null));
        return configs.containsKey(partition.topic()) ? Optional.of(read(broker, partition)) : Optional.empty();
    }

    private LogContent read(int broker, TopicPartition partition) {
        ReplicaFiles files = servers.files(broker, partition.toString());
        LogContent content = LogContent.read(files.segments());
        learnWhatMayBeGone(broker, partition, files);
        return content;
    }

    /** Controllers promise nothing to clients. */
    @Override
    public EnsembleTruth ensemble() {
        return new EnsembleTruth(List.of(), 0, List.of(), List.of());
    }
}

package io.embeddedcluster;

import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.traffic.Numbering;
import io.embeddedcluster.internal.traffic.Position;
import io.embeddedcluster.internal.traffic.TopicLog;
import io.embeddedcluster.internal.traffic.TrafficConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A topic that a traffic writes or reads. It asks the brokers directly, so no fault of a client can change its answers. */
record TrafficTopic(Cluster cluster, KafkaEngine engine, String name) {

    /** Refuses a topic that does not exist. A producer would create it, without the replicas that the test expects. */
    TrafficTopic {
        engine.requireOpen(EngineCapability.COMMITTED_RECORDS, "traffic on topic " + name);
        TopicView unusedIfItExists = cluster.topic(name);
    }

    /** {@return the name for the page, where two clusters can have the same topic} */
    String label() {
        return (engine.clusterName() + " " + name).strip();
    }

    TrafficConfigs configs(Numbering numbering) {
        return new TrafficConfigs(
                TrafficConfigs.copyOf(cluster.clientProperties()),
                engine.listeners().stream()
                        .flatMap(listener -> listener.addresses().stream())
                        .collect(Collectors.toSet()),
                numbering.name());
    }

    boolean hasLeaders() {
        return cluster.topicViews()
                .ifAnswered(name)
                .filter(view -> view.partitions().stream()
                        .allMatch(partition -> partition.livingLeader().isPresent()))
                .isPresent();
    }

    /** {@return the node id of the leader of each partition that has a leader} */
    Map<Integer, Integer> leaders() {
        return cluster.topicViews().ifAnswered(name).stream()
                .flatMap(view -> view.partitions().stream())
                .filter(partition -> partition.leader().isPresent())
                .collect(Collectors.toMap(
                        PartitionView::partition,
                        partition -> partition.leader().getAsInt()));
    }

    /** Waits until each partition has a leader that has committed the records that it has now. {@return the high watermarks} */
    Map<Integer, Long> awaitEndOffsets() {
        Map<Integer, Long> owed = new HashMap<>();
        Map<Integer, Long> ends = new HashMap<>();
        cluster.await()
                .until(
                        "each partition of topic " + name + " has a leader that has replicated its records",
                        () -> cluster.topicViews()
                                .ifAnswered(name)
                                .filter(view -> hasCommitted(view.partitions(), owed, ends))
                                .isPresent());
        return ends;
    }

    private static boolean hasCommitted(
            List<PartitionView> partitions, Map<Integer, Long> owed, Map<Integer, Long> ends) {
        ends.clear();
        for (PartitionView partition : partitions) {
            Optional<ReplicaView> leader = partition.livingLeader();
            // Other producers can go on, and a new leader can have fewer records.
            if (leader.isPresent()
                    && leader.get().highWatermark()
                            >= owed.merge(partition.partition(), leader.get().logEndOffset(), Math::min)) {
                ends.put(partition.partition(), leader.get().highWatermark());
            }
        }
        return ends.size() == partitions.size();
    }

    /** Waits as {@link #awaitEndOffsets} does, and reads the logs. */
    TopicLog awaitLog(Numbering numbering) {
        Map<Integer, Long> endOffsets = awaitEndOffsets();
        List<CommittedRecord> records = cluster.records(name);
        Map<Integer, Long> startOffsets = startOffsets(); // after the records, because retention goes on
        Map<Integer, TopicLog.Range> ranges = new HashMap<>();
        endOffsets.forEach((partition, end) ->
                ranges.put(partition, new TopicLog.Range(startOffsets.getOrDefault(partition, 0L), end)));
        TopicLog log = new TopicLog(numbering, ranges);
        for (CommittedRecord record : records) {
            log.add(record.valueText().orElse(null), new Position(record.partition(), record.offset()));
        }
        return log;
    }

    private Map<Integer, Long> startOffsets() {
        Map<Integer, Long> starts = new HashMap<>();
        for (Broker broker : cluster.brokers()) {
            engine.topics().replicas(broker.id(), name).forEach((partition, replica) -> {
                if (replica.leads().isPresent()) {
                    starts.merge(partition, replica.logStartOffset(), Math::max);
                }
            });
        }
        return starts;
    }
}

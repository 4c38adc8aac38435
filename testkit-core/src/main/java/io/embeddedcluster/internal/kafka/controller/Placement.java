package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The brokers that can get new replicas. As in a KRaft cluster, a stopped broker counts, but gets a replica only if the running brokers are
 * too few.
 *
 * @param stopped empty in a release with ZooKeeper
 */
record Placement(MetadataImage image, List<BrokerRegistration> stopped) {

    static Placement of(MetadataWatcher watcher, KafkaRelease release) {
        return new Placement(
                watcher.image(), release.placesReplicasOnStoppedBrokers() ? watcher.stoppedBrokers() : List.of());
    }

    int brokerCount() {
        return image.brokers().size() + stopped.size();
    }

    boolean has(int nodeId) {
        return image.isAlive(nodeId) || stopped.stream().anyMatch(broker -> broker.nodeId() == nodeId);
    }

    /**
     * Returns the replicas of each partition. The replicas that can lead come first.
     *
     * @param replicationFactor at most {@link #brokerCount()}
     */
    SortedMap<Integer, List<Integer>> assign(int partitionCount, int replicationFactor, RandomGenerator random) {
        Comparator<Integer> eligibleFirst = Comparator.comparing(nodeId -> !image.isEligibleForIsr(nodeId));
        long eligibleCount = image.brokers().keySet().stream()
                .filter(image::isEligibleForIsr)
                .count();
        List<BrokerRegistration> chosen = Stream.concat(image.brokers().values().stream(), stopped.stream())
                .sorted(Comparator.comparing(BrokerRegistration::nodeId, eligibleFirst))
                .limit(Math.max(eligibleCount, replicationFactor))
                .sorted(Comparator.comparingInt(BrokerRegistration::nodeId))
                .toList();
        SortedMap<Integer, List<Integer>> replicas =
                ReplicaAssigner.random(chosen, random).assign(partitionCount, replicationFactor);
        if (eligibleCount < replicationFactor) {
            replicas.replaceAll((partition, nodeIds) ->
                    nodeIds.stream().sorted(eligibleFirst).toList());
        }
        return replicas;
    }
}

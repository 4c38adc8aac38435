package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import io.embeddedcluster.internal.kafka.metadata.MetadataImage;
import io.embeddedcluster.internal.kafka.znode.MetadataWatcher;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The brokers that can get new replicas. As in a KRaft cluster, a stopped broker counts, but gets a replica only if the running brokers, or
 * their racks, are too few.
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
        SortedMap<Integer, List<Integer>> replicas =
                ReplicaAssigner.random(candidates(replicationFactor), random).assign(partitionCount, replicationFactor);
        replicas.replaceAll(
                (_, nodeIds) -> nodeIds.stream().sorted(eligibleFirst).toList());
        return replicas;
    }

    // Reference kafka#metadata: If all brokers of a rack are stopped, our controller avoids this rack for a new
    // partition. It uses the rack only if the replication factor exceeds the number of other racks. KRaft can use the
    // rack even if there are enough other racks.
    /** {@return the brokers that can lead, and as many others as the replicas need to lie in different racks and on different brokers} */
    private Collection<BrokerRegistration> candidates(int replicationFactor) {
        Map<Boolean, List<BrokerRegistration>> byEligibility = Stream.concat(
                        image.brokers().values().stream(), stopped.stream())
                .collect(Collectors.partitioningBy(broker -> image.isEligibleForIsr(broker.nodeId())));
        List<BrokerRegistration> others = byEligibility.getOrDefault(false, List.of());
        SortedSet<BrokerRegistration> chosen = new TreeSet<>(Comparator.comparingInt(BrokerRegistration::nodeId));
        chosen.addAll(byEligibility.getOrDefault(true, List.of()));
        SortedSet<String> racks =
                new TreeSet<>(chosen.stream().map(ReplicaAssigner::rack).toList());
        for (BrokerRegistration other : others) {
            if (racks.size() < replicationFactor && racks.add(ReplicaAssigner.rack(other))) {
                chosen.add(other);
            }
        }
        for (BrokerRegistration other : others) {
            if (chosen.size() < replicationFactor) {
                chosen.add(other);
            }
        }
        return chosen;
    }
}

package io.embeddedcluster.internal.kafka.controller;

import io.embeddedcluster.internal.kafka.metadata.BrokerRegistration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Distributes the replicas of new partitions over the brokers as Kafka does. The first replicas go to the brokers in turn, starting with a
 * random broker. The other replicas follow at a distance that grows with each round, so that the followers of one leader are on different
 * brokers. A rack gets a second replica of a partition only if each rack has one. Brokers without a rack count as one rack.
 *
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-36+Rack+aware+replica+assignment KIP-36
 */
public final class ReplicaAssigner {

    private final List<BrokerRegistration> brokers;
    private final int rackCount;
    private final int startIndex;
    private final int firstShift;

    /** @param brokers the brokers, in ascending order of their node ids */
    ReplicaAssigner(Collection<BrokerRegistration> brokers, int startIndex, int firstShift) {
        SortedMap<String, Queue<BrokerRegistration>> racks = new TreeMap<>();
        brokers.forEach(broker ->
                racks.computeIfAbsent(rack(broker), _ -> new ArrayDeque<>()).add(broker));
        this.brokers = alternating(racks.values());
        this.rackCount = racks.size();
        this.startIndex = startIndex;
        this.firstShift = firstShift;
    }

    /**
     * Returns an assigner that starts at a random broker with a random shift.
     *
     * @param brokers the brokers, in ascending order of their node ids; not empty
     */
    public static ReplicaAssigner random(Collection<BrokerRegistration> brokers, RandomGenerator random) {
        return new ReplicaAssigner(brokers, random.nextInt(brokers.size()), random.nextInt(brokers.size()));
    }

    /** Returns the brokers in an order in which neighbours are in different racks, if that is possible. */
    private static List<BrokerRegistration> alternating(Collection<Queue<BrokerRegistration>> racks) {
        List<BrokerRegistration> alternating = new ArrayList<>();
        while (racks.stream().anyMatch(rack -> !rack.isEmpty())) {
            racks.stream().filter(rack -> !rack.isEmpty()).forEach(rack -> alternating.add(rack.remove()));
        }
        return alternating;
    }

    static String rack(BrokerRegistration broker) {
        return Objects.requireNonNullElse(broker.rack(), "");
    }

    /**
     * Returns the replicas of each partition.
     *
     * @param partitionCount at least 1
     * @param replicationFactor at least 1, at most the number of brokers
     */
    public SortedMap<Integer, List<Integer>> assign(int partitionCount, int replicationFactor) {
        if (replicationFactor < 1 || replicationFactor > brokers.size()) {
            throw new IllegalArgumentException("replication factor " + replicationFactor + " with brokers " + brokers);
        }
        SortedMap<Integer, List<Integer>> assignment = new TreeMap<>();
        for (int partition = 0; partition < partitionCount; partition++) {
            int shift = firstShift + partition / brokers.size();
            assignment.put(
                    partition,
                    replicas((partition + startIndex) % brokers.size(), shift * rackCount, replicationFactor));
        }
        return assignment;
    }

    private List<Integer> replicas(int first, int shift, int replicationFactor) {
        List<Integer> replicas = new ArrayList<>();
        TreeSet<String> racks = new TreeSet<>();
        replicas.add(brokers.get(first).nodeId());
        racks.add(rack(brokers.get(first)));
        for (int step = shift; replicas.size() < replicationFactor; step++) {
            int distance = 1 + step % (brokers.size() - 1);
            BrokerRegistration next = brokers.get((first + distance) % brokers.size());
            boolean isRackFree = racks.size() == rackCount || !racks.contains(rack(next));
            if (isRackFree && !replicas.contains(next.nodeId())) {
                replicas.add(next.nodeId());
                racks.add(rack(next));
            }
        }
        return replicas;
    }
}

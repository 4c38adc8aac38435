package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.kafka.model.TopicName;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The metadata of a cluster, as one broker knows it.
 *
 * @param clusterId Kafka's cluster id
 * @param controller node id of the controller; empty if there is none
 * @param registered node ids of the brokers that are registered
 * @param topics all topics; the key is the topic's name
 */
public record ClusterMetadata(
        String clusterId, OptionalInt controller, SortedSet<Integer> registered, SortedMap<String, Topic> topics) {

    /** The metadata if no broker answers. */
    public static final ClusterMetadata EMPTY =
            new ClusterMetadata("", OptionalInt.empty(), Collections.emptySortedSet(), Collections.emptySortedMap());

    /** Copies the collections. */
    public ClusterMetadata {
        registered = Collections.unmodifiableSortedSet(new TreeSet<>(registered));
        topics = Collections.unmodifiableSortedMap(new TreeMap<>(topics));
    }

    /** {@return the partitions of all topics} */
    public List<Partition> partitions() {
        return topics.values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /**
     * One topic.
     *
     * @param name the topic's name
     * @param partitions all partitions; the index in the list is the partition's number
     */
    public record Topic(String name, List<Partition> partitions) {

        /** Copies the list. */
        public Topic {
            partitions = List.copyOf(partitions);
        }

        /** {@return false for the topics of coordinators and of the schema registry} */
        public boolean isOfApplication() {
            return !TopicName.isInternal(name) && !name.equals(Registry.TOPIC);
        }
    }

    /**
     * One partition.
     *
     * @param number the partition's number, from 0
     * @param leader node id of the leader; empty if there is none
     * @param leaderEpoch rises with each change of the leader
     * @param isr node ids of the in-sync replicas
     * @param elr node ids of the eligible leader replicas
     * @param lastKnownElr node ids of the replicas that can lead if the ISR and the ELR are empty
     * @param replicas node ids of all replicas
     */
    public record Partition(
            int number,
            OptionalInt leader,
            int leaderEpoch,
            List<Integer> isr,
            List<Integer> elr,
            List<Integer> lastKnownElr,
            List<Integer> replicas) {

        /** Copies the lists. */
        public Partition {
            isr = List.copyOf(isr);
            elr = List.copyOf(elr);
            lastKnownElr = List.copyOf(lastKnownElr);
            replicas = List.copyOf(replicas);
        }
    }
}

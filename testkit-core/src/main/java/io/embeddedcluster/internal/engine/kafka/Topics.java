package io.embeddedcluster.internal.engine.kafka;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The metadata of the brokers, and the replicas and records of topics. Threading: any thread but an event loop. */
public interface Topics {

    /** {@return the newest metadata that a broker has; empty if no broker answers} */
    Optional<ClusterMetadata> metadata();

    /** {@return a topic of the newest metadata; empty if there is no such topic, or if no broker answers} */
    default Optional<ClusterMetadata.Topic> topic(String name) {
        return metadata().map(metadata -> metadata.topics().get(name));
    }

    /** {@return the node id of a partition's leader in the newest metadata; empty if there is no such partition, leader or metadata} */
    default Optional<Integer> leader(String topic, int partition) {
        return topic(topic).stream()
                .flatMap(known -> known.partitions().stream())
                .filter(each -> each.number() == partition)
                .flatMap(each -> each.leader().stream().boxed())
                .findFirst();
    }

    /** {@return whether this broker answers, and has registered since its last start} */
    boolean isRegistered(int broker);

    /** {@return whether this broker answers, is connected to the quorum, and has the answers to all its requests to the quorum} */
    boolean isSettled(int broker);

    /** {@return whether this broker answers, and is the controller} */
    boolean isController(int broker);

    /** {@return the positions of the replicas of a topic on this broker; the key is the partition; empty if the broker does not answer} */
    SortedMap<Integer, ReplicaPosition> replicas(int broker, String topic);

    /**
     * Returns the committed records of a partition, sorted by offset. Empty if this broker does not lead the partition in this leader epoch
     * or a later one, or does not know all committed records yet.
     */
    Optional<List<StoredBatch>> committedRecords(int broker, String topic, int partition, int leaderEpoch);

    /**
     * Creates a topic as an administrator does, and returns when all brokers know the leaders of the topic.
     *
     * @throws IllegalArgumentException if the cluster refuses the topic
     * @throws IllegalStateException if the topic was not created in time
     */
    void create(ClusterPlan.Topic topic);

    /**
     * Deletes a topic as an administrator does, and returns when no running broker knows the topic any more.
     *
     * @throws IllegalArgumentException if the cluster refuses to delete the topic
     * @throws IllegalStateException if the topic was not deleted in time
     */
    void delete(String topic);
}

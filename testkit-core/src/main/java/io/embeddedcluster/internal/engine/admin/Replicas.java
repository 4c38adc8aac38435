package io.embeddedcluster.internal.engine.admin;

import io.embeddedcluster.internal.engine.admin.PartitionLeaders.Leadership;
import io.embeddedcluster.internal.engine.kafka.ReplicaPosition;
import io.embeddedcluster.internal.engine.kafka.StoredBatch;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** Facts about the replicas of brokers that Kafka's {@code Admin} does not return. Each engine has its own source. Threading: any thread but an event loop. */
public interface Replicas {

    /** {@return whether a broker runs and can answer} */
    boolean canAnswer(int broker);

    /**
     * Returns the offsets of a replica.
     *
     * @param leader the broker that leads the partition
     * @param leadership the answer of the leader
     * @param isInSync whether the replica is in the ISR
     * @return empty if the broker does not have the replica, or does not answer
     */
    Optional<ReplicaPosition> position(
            int broker, TopicPartition partition, int leader, Optional<Leadership> leadership, boolean isInSync);

    /** {@return the records of a partition before this offset, from its leader} */
    List<StoredBatch> records(int leader, TopicPartition partition, long end);
}

package io.embeddedcluster.internal.fault.kafka;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Zone;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The test's handles of the nodes of a cluster. Threading: any thread but an event loop. */
public interface KafkaNodes {

    /** {@return the brokers, sorted by node id} */
    List<? extends ClusterNode> brokers();

    /** {@return the quorum nodes, sorted by node id; an empty list if the brokers use an external ensemble} */
    List<? extends ClusterNode> quorum();

    /** {@return the schema registry, if the cluster has one} */
    Optional<? extends ClusterNode> registry();

    /** {@return the zones in which the nodes lie now, sorted by rack} */
    List<Zone> zones();

    /** Starts these nodes unless they run already, and returns when they take part in the cluster. */
    void restart(List<? extends ClusterNode> absent);

    /** Waits for a condition. Fails with the same exceptions as the public methods that wait. */
    void await(String what, BooleanSupplier condition);

    /** {@return all nodes} */
    default List<ClusterNode> all() {
        return Stream.of(brokers().stream(), quorum().stream(), registry().stream())
                .<ClusterNode>flatMap(some -> some)
                .toList();
    }
}

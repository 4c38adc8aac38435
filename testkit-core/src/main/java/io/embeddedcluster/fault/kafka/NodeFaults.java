package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.fault.ZooKeeperRequest;

/**
 * Disturbs one node, or all nodes of a kind. Made by {@link Faults#on}. The faults on requests disturb only requests of clients, and not
 * the requests that nodes send to each other, for example for replication. Threading: as {@link Faults}.
 */
public interface NodeFaults {

    /**
     * Selects one kind of request from clients to brokers.
     *
     * @throws IllegalArgumentException if the node is not a broker
     */
    KafkaRequestFaults request(KafkaRequest request);

    /**
     * Selects one kind of request from clients to quorum nodes.
     *
     * @throws IllegalArgumentException if the node is not a quorum node
     */
    ZooKeeperRequestFaults request(ZooKeeperRequest request);

    /**
     * Selects one kind of request from clients to a schema registry.
     *
     * @throws IllegalArgumentException if the node is not a schema registry
     */
    SchemaRegistryRequestFaults request(SchemaRegistryRequest request);

    /**
     * Selects the watch events that quorum nodes send to clients.
     *
     * @throws IllegalArgumentException if the node is not a quorum node
     */
    MessageFaults watchEvents();

    /**
     * Selects the moment at which these nodes write an event into the journal, such as {@code at(Event.ofKind("log-truncated"))}. The node
     * itself must write the entry. For example, the controller writes the entry of an election, not the elected broker.
     */
    CrashPoints at(Event event);

    /**
     * Lets the brokers describe the cluster as it is now, as a broker does that lags behind the controller: a new topic is unknown, and a partition
     * has its old leader. This holds for topics, configs and brokers, until the fault or the broker ends. Replication and coordinators go on.
     *
     * @throws IllegalArgumentException if the node is not a broker
     */
    Fault staleMetadata();

    /**
     * Slows the nodes down, as if other programs used their processors. Time does not slow down for them, so their sessions may expire.
     *
     * @param factor how many times as long all their work takes; above 1, at most 1,000
     */
    Fault slowDown(double factor);
}

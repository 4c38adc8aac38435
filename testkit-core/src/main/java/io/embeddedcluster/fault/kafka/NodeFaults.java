package io.embeddedcluster.fault.kafka;

import io.embeddedcluster.fault.CrashPoints;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.KafkaRequest;
import io.embeddedcluster.fault.MessageFaults;
import io.embeddedcluster.fault.SchemaRegistryRequest;
import io.embeddedcluster.fault.ZooKeeperRequest;

/**
 * Disturbs the selected servers: one node, all brokers, or all ZooKeeper servers (quorum nodes). Made by {@link Faults#on}. The faults on
 * requests disturb only requests of clients, and not
 * the requests that nodes send to each other, for example for replication. Threading: as {@link Faults}.
 */
public interface NodeFaults {

    /**
     * Selects the kind of Kafka request that a fault will hit, such as {@code PRODUCE}.
     *
     * <p>A share consumer sends its acknowledgements in two kinds of requests, {@code SHARE_ACKNOWLEDGE} and {@code SHARE_FETCH}. To lose
     * an acknowledgement, inject your fault into both kinds.
     *
     * @throws IllegalArgumentException if the node is not a broker
     */
    KafkaRequestFaults request(KafkaRequest request);

    /**
     * If you pass a {@link ZooKeeperRequest}, the method selects a kind of request to the ZooKeeper servers.
     *
     * @throws IllegalArgumentException if the node is not a quorum node
     */
    ZooKeeperRequestFaults request(ZooKeeperRequest request);

    /**
     * If you pass a {@link SchemaRegistryRequest}, the method selects a kind of request to the schema registry.
     *
     * @throws IllegalArgumentException if the node is not a schema registry
     */
    SchemaRegistryRequestFaults request(SchemaRegistryRequest request);

    /**
     * Selects the watch events that ZooKeeper servers send to their clients, as the target of a fault.
     *
     * @throws IllegalArgumentException if the node is not a quorum node
     */
    MessageFaults watchEvents();

    /**
     * Selects an event inside the node at which the node should crash, as in {@code at(Event.ofKind("log-truncated")).crash()}. The node
     * itself must write the entry. For example, the controller writes the entry of an election, not the elected broker.
     */
    CrashPoints at(Event event);

    /**
     * Freezes the metadata that the selected brokers give to clients, so they report neither new topics nor new leaders, as if they lagged behind
     * the controller. This holds for topics, configs and brokers, until the fault or the broker ends. Replication and coordinators go on.
     *
     * <p>The broker gives outdated answers to {@code METADATA}, {@code DESCRIBE_TOPIC_PARTITIONS}, {@code DESCRIBE_CLUSTER}
     * and {@code DESCRIBE_CONFIGS}. Only the configs of brokers stay up to date in these answers. Each outdated answer adds
     * one to {@code timesFired()}. The testkit's own methods, such as {@code cluster.leaderOf}, still return the true state.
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

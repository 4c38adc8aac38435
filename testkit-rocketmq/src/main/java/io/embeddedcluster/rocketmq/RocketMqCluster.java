package io.embeddedcluster.rocketmq;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.ForwardingCluster;
import io.embeddedcluster.internal.fault.ReplicaSetHandle;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.rocketmq.internal.catalog.NodeFaults;
import io.embeddedcluster.rocketmq.internal.engine.RocketMqEngine;
import io.embeddedcluster.rocketmq.internal.engine.TopicBodies;
import io.embeddedcluster.rocketmq.internal.store.SystemTopics;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Running RocketMQ name servers and brokers in this JVM. Clients connect over TCP on the loopback address.
 *
 * <p>The {@link #nodes()} are the name servers, and after them the brokers of each group.
 *
 * <p>A question about a group of brokers or a topic waits half a minute for the masters, and then throws an {@link IllegalStateException}.
 *
 * <p>Threading: any thread.
 */
public final class RocketMqCluster extends ForwardingCluster implements RunningCluster {

    private final RocketMqEngine engine;
    private final RocketMqFaults faults;

    RocketMqCluster(RocketMqEngine engine) {
        this(engine, new EngineHandle(engine, (active, nodes) -> new NodeFaults(engine, active, nodes)));
    }

    private RocketMqCluster(RocketMqEngine engine, EngineHandle general) {
        super(general);
        this.engine = engine;
        this.faults = new RocketMqFaults(general, nameServers());
        ClusterParts.register(this, general.faults());
    }

    /** {@return a builder for a new cluster} */
    public static RocketMqClusterBuilder builder() {
        return new RocketMqClusterBuilder();
    }

    /** {@return the addresses of the name servers as {@code host:port;host:port}, for {@code setNamesrvAddr}} */
    public String nameServerAddress() {
        return nameServers().stream().map(ClusterNode::address).collect(Collectors.joining(";"));
    }

    /** {@return the name servers, from {@code namesrv-1} on} If the groups have slaves, each name server also has a controller. */
    public List<ClusterNode> nameServers() {
        return named(engine.plan().layout().nameServers());
    }

    /** {@return the names of the groups of brokers, from {@code broker-a} on} RocketMQ calls them broker names. */
    public List<String> groups() {
        return engine.plan().layout().groups();
    }

    /**
     * Returns the broker that has last become the master of a group. A former master that is cut off can still answer clients.
     *
     * @throws IllegalArgumentException if the cluster has no such group
     */
    public ClusterNode masterOf(String group) {
        NodeName master = engine.awaitMaster(group, node -> node.broker().host().name());
        return named(List.of(master)).get(0);
    }

    /**
     * Returns the other brokers of a group, running or not.
     *
     * @throws IllegalArgumentException if the cluster has no such group
     */
    public List<ClusterNode> slavesOf(String group) {
        ClusterNode master = masterOf(group);
        return named(engine.plan().layout().brokersOf(group)).stream()
                .filter(node -> !node.equals(master))
                .toList();
    }

    /**
     * Returns the brokers of a group, with the words for a failover that all systems have. The master is the leader.
     *
     * @throws IllegalArgumentException if the cluster has no such group
     */
    public ReplicaSet replicaSet(String group) {
        engine.requireOpen();
        return new ReplicaSetHandle(this, engine.replicaState(group));
    }

    private List<ClusterNode> named(List<NodeName> names) {
        return nodes().stream()
                .filter(node -> names.contains(new NodeName(node.name())))
                .toList();
    }

    /**
     * Returns the bodies that the masters have in a topic as text, oldest first. Consumers remove no messages. A delayed message counts when it is
     * due, and the message of a transaction after its commit.
     *
     * @throws IllegalArgumentException if no master has the topic
     * @throws IllegalStateException if the bodies would fill more than a quarter of the heap
     */
    public List<String> messages(String topic) {
        List<String> bodies = TopicBodies.of(engine, topic);
        if (bodies.isEmpty()
                && !engine.awaitMasters(node -> node.broker().topics().find(topic) != null)
                        .contains(true)) {
            throw new IllegalArgumentException("topic: " + topic
                    + " (expected: a topic that the test has declared, or that a client has created)");
        }
        return bodies;
    }

    /** {@return the bodies of the messages that a consumer group has given up, oldest first} */
    public List<String> deadLetters(String consumerGroup) {
        return TopicBodies.of(engine, SystemTopics.DEAD_LETTER_PREFIX + consumerGroup);
    }

    /** {@return how many consumers of a group the masters know} */
    public int consumerCount(String consumerGroup) {
        return (int) engine.awaitMasters(node -> node.groups().members().of(consumerGroup)).stream()
                .flatMap(List::stream)
                .distinct()
                .count();
    }

    @Override
    public RocketMqFaults faults() {
        return faults;
    }

    /**
     * Checks that the masters have each message that the settings of the brokers had promised to keep. The summary names the messages that were
     * lost, doubled or reordered although no promise was broken.
     *
     * @return the result, without anomalies
     * @throws io.embeddedcluster.check.CheckFailedError if a promise was broken
     * @throws IllegalStateException if a group has no master, or if no client has sent a message
     */
    @Override
    public CheckResult check() {
        return super.check();
    }
}

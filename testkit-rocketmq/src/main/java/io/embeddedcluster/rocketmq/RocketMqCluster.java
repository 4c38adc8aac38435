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
 * <p>The {@link #nodes()} are the name servers, and after them the brokers of each group. They have names such as {@code namesrv-1} and {@code broker-a-2}.
 *
 * <p>A question about a group of brokers or a topic waits half a minute for the masters, and then throws an {@link IllegalStateException}.
 *
 * <p>If you check your application's work against a topic, {@code namedBy} says which field of a message identifies the work. A
 * message has the fields {@code body}, {@code TAGS} and {@code KEYS}, and one field for each of your properties. The check
 * {@code inOrderPerKey} compares the order of the messages with the same {@code KEYS}. For messages without {@code KEYS}, it
 * compares the order within each queue. It ignores the order of delayed messages.
 *
 * <p>The brokers support request and reply, as with {@code DefaultMQProducer.request}. A broker refuses a reply until
 * it has received a heartbeat from the producer that has sent the request.
 *
 * <p>The {@link #history()} has the operations {@code send}, {@code pull}, {@code send-back}, {@code end-transaction},
 * {@code query-offset}, {@code commit-offset}, {@code lock} and {@code unlock}.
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
     * <p>This method and the checks decompress LZ4 and Zstandard bodies with the libraries of RocketMQ's Java client. The
     * stand-alone program lacks these libraries, and decompresses only zlib.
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
     * <p>The check compares the sends that a master has confirmed with the messages in its log. It regards a message as delivered
     * as soon as a client has prefetched it, even if your listener has not seen it. It has these findings, of which only a lost
     * message can fail it:
     *
     * <ul>
     *   <li>{@code lost-message}: a message was acknowledged, but no master has it.
     *   <li>{@code duplicate-message}: two messages have the same id, or a client has sent the same body again after a send without
     *       {@code SEND_OK}.
     *   <li>{@code redelivered-message}: a consumer group has received a message again. This is normal for broadcasts and seeks.
     *   <li>{@code reordered-message}: a retried message has arrived after messages that were sent later.
     *   <li>{@code skipped-messages}: a consumer group has missed messages, because of a filter, a later offset, a queue that no
     *       consumer reads, or retention.
     *   <li>{@code abandoned-transaction}: no producer has committed or rolled back the transaction, so the master has discarded
     *       its message.
     * </ul>
     *
     * <p>After {@code wipe()}, or after a power loss in a group with slaves and a controller, the check passes even if messages
     * from before this fault are lost. It still reports these messages.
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

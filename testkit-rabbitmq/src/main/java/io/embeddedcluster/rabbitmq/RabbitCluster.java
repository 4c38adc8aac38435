package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.fault.ForwardingCluster;
import io.embeddedcluster.internal.fault.ReplicaSetHandle;
import io.embeddedcluster.rabbitmq.internal.catalog.NodeFaults;
import io.embeddedcluster.rabbitmq.internal.engine.QueueFacts;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import io.embeddedcluster.world.TrustedCertificate;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A running RabbitMQ cluster in this JVM. Clients of AMQP 0-9-1 connect over TCP on the loopback address.
 *
 * <p>The questions about a queue mean the default virtual host, unless they name another one. They wait some seconds if the queue is electing a leader. They throw an {@link
 * IllegalArgumentException} if no running node knows the queue, and an {@link IllegalStateException} if the queue has no leader.
 *
 * <p>Threading: any thread.
 */
public final class RabbitCluster extends ForwardingCluster implements RunningCluster {

    private final RabbitEngine engine;
    private final RabbitFaults faults;

    RabbitCluster(RabbitEngine engine) {
        this(engine, new EngineHandle(engine, (active, nodes) -> new NodeFaults(engine, active, nodes)));
    }

    private RabbitCluster(RabbitEngine engine, EngineHandle general) {
        super(general);
        this.engine = engine;
        this.faults = new RabbitFaults(engine, general);
        ClusterParts.register(this, general.faults());
    }

    /** {@return a builder for a new cluster} */
    public static RabbitClusterBuilder builder() {
        return new RabbitClusterBuilder();
    }

    /** {@return the addresses of all nodes, as {@code host:port,host:port}} */
    public String addresses() {
        return nodes().stream().map(ClusterNode::address).collect(Collectors.joining(","));
    }

    /** {@return the address of the first node's management API, as in {@code http://127.0.0.1:40123}; the paths begin with {@code /api/}} */
    public String managementUrl() {
        return managementUrl(node(1));
    }

    /**
     * Returns the address of a node's management API. A request must log in as a user whose tags allow this request.
     *
     * <p>Injected network faults and request faults do not affect the API. But the state of its node does:
     *
     * <ul>
     *   <li>If the node is down, or has not joined its cluster, its API closes the connection. The other nodes show the node as not
     *       running, and its classic queues as {@code down}.
     *   <li>If the node is paused, its API answers when the node resumes, within 30 seconds. The other nodes show the node as not running
     *       after {@code net_ticktime}.
     *   <li>If the node is in a minority, its API shows a quorum queue as {@code minority}. A change fails after at most 15 seconds, and
     *       can still take effect later. The APIs of the other nodes work.
     * </ul>
     *
     * @throws IllegalArgumentException if the node is not a node of this cluster
     */
    public String managementUrl(ClusterNode node) {
        engine.requireOpen();
        FaultInjector.requireAmong(nodes(), node);
        InetSocketAddress address = engine.management(node.id());
        return "http://" + address.getHostString() + ":" + address.getPort();
    }

    /** {@return the certificate that clients must trust; empty if the nodes do not use TLS} */
    public Optional<TrustedCertificate> trustedCertificate() {
        return engine.trustedCertificate();
    }

    /** {@return the config {@code default_user}; by default {@code guest}, or {@code testkit} if the definitions have users} */
    public String user() {
        return engine.config().user();
    }

    /** {@return the config {@code default_pass}; by default {@code guest}, or {@code testkit} if the definitions have users} */
    public String password() {
        return engine.config().password();
    }

    /** {@return the config {@code default_vhost}} */
    public String virtualHost() {
        return engine.config().virtualHost();
    }

    /** {@return sentences that can explain a failure, such as the skipped parts of a file, or a full heap} The report of a failed test has them too. */
    public List<String> warnings() {
        Stream<String> ofMemory = journal().entries().stream()
                .filter(entry -> entry.kind().equals("memory-full"))
                .limit(1)
                .map(entry -> entry.detail().replace("reason=", "A node has blocked all publishers, because "));
        return Stream.concat(engine.plan().warnings().stream(), ofMemory).toList();
    }

    /**
     * Returns a node.
     *
     * @param number 1 for the first node
     * @throws IllegalArgumentException if there is no such node
     */
    public ClusterNode node(int number) {
        if (number < 1 || number > nodes().size()) {
            throw new IllegalArgumentException("node: " + number + " (expected: 1 to " + nodes().size() + ")");
        }
        return nodes().get(number - 1);
    }

    /** {@return the leader of a quorum queue, or the node of a classic queue} */
    public ClusterNode leaderOf(String queue) {
        return queue(queue).leader();
    }

    /**
     * Returns the members of a quorum queue, with the words for a failover that all systems have.
     *
     * @throws IllegalArgumentException if the queue is a classic queue
     */
    public ReplicaSet replicaSet(String queue) {
        return replicaSet(virtualHost(), queue);
    }

    /** {@return the members of a quorum queue of any virtual host} It throws as {@link #replicaSet(String)} does. */
    public ReplicaSet replicaSet(String virtualHost, String queue) {
        engine.requireOpen();
        return new ReplicaSetHandle(this, engine.replicaState(Resource.queue(virtualHost, queue)));
    }

    /** {@return the numbers, the leader and the members of a queue} */
    public QueueView queue(String name) {
        return queue(virtualHost(), name);
    }

    /** {@return the numbers, the leader and the members of a queue of any virtual host} */
    public QueueView queue(String virtualHost, String name) {
        engine.requireOpen();
        QueueFacts facts = engine.queue(Resource.queue(virtualHost, name));
        return new QueueView(
                facts.readyCount(),
                facts.unacknowledgedCount(),
                facts.consumerCount(),
                node(facts.leader()),
                facts.members().stream().map(this::node).toList());
    }

    /** {@return how many messages a queue has: ready, unacknowledged, or kept as a dead letter of the strategy {@code at-least-once}} */
    public int messageCount(String queue) {
        return messageCount(virtualHost(), queue);
    }

    /** {@return how many messages a queue of any virtual host has, as {@link #messageCount(String)} counts them} */
    public int messageCount(String virtualHost, String queue) {
        engine.requireOpen();
        QueueFacts facts = engine.queue(Resource.queue(virtualHost, queue));
        return facts.readyCount() + facts.unacknowledgedCount() + facts.deadLetterCount();
    }

    /** {@return the bodies in a queue as UTF-8: the unacknowledged messages, the ready messages in their order, and the kept dead letters} */
    public List<String> messages(String queue) {
        return messages(virtualHost(), queue);
    }

    /** {@return the bodies of the messages in a queue of any virtual host, as {@link #messages(String)} lists them} */
    public List<String> messages(String virtualHost, String queue) {
        engine.requireOpen();
        return engine.messages(Resource.queue(virtualHost, queue));
    }

    @Override
    public RabbitFaults faults() {
        return faults;
    }

    /**
     * Checks that the nodes kept the promises of RabbitMQ. A confirmed message stays in its queue until a consumer or a limit removes it. A queue
     * delivers the messages of one channel in their order, marks each later delivery, and delivers no message that has left it.
     *
     * <p>The check fails with these anomalies. To see such a failure, pass a {@link RabbitBug} to {@link RabbitFaults#plant}.
     *
     * <ul>
     *   <li>{@code lost-message}: a confirmed message has vanished, although no consumer, limit or purge has removed it. This includes the
     *       messages that your test has destroyed with {@code wipe()}.
     *   <li>{@code reordered-message}: a queue has delivered messages of one publishing channel and one priority out of order. Redeliveries
     *       do not count.
     *   <li>{@code duplicate-message}: a message has come twice without the flag {@code redelivered}.
     *   <li>{@code redelivered-message}: a queue has delivered a message that it had already removed. The check remembers the last 10,000
     *       removed messages.
     * </ul>
     *
     * <p>RabbitMQ itself allows the following losses. The check and the history report them, but the check still passes.
     *
     * <ul>
     *   <li>No binding routes a message to a queue.
     *   <li>The node of a classic queue dies, and the message is transient or unconfirmed.
     *   <li>In RabbitMQ 3.13, a mirror that is not synchronised takes a queue over.
     * </ul>
     *
     * <p>The check does not see the messages that an exchange still delays.
     *
     * <p>With the engine {@code rabbitmq}, the testkit cannot look into a node, so it only counts messages. If a queue has confirmed 10
     * messages, has delivered 6 and still holds 3, the check reports {@code lost-message}. It cannot detect a wrong order or duplicates. It
     * can also miss a loss, because a message that is delivered twice is counted twice.
     *
     * <p>With this engine, the check covers only durable queues that exist from the start of the cluster, and have no arguments and no
     * policy. It counts only the messages that reach them through the default exchange. Its summary names the queues that it has covered.
     *
     * <p>With this engine, the check also skips a queue if messages may have left it uncounted. This is the case after a purge or a
     * deletion, with automatic acknowledgements, or if a quorum queue has had more than 20 consumers. It is also the case after a call of
     * {@link #managementUrl()}, with a fixed {@link RabbitClusterBuilder#httpPort}, or with a client of another protocol.
     *
     * @return the result, without anomalies
     * @throws io.embeddedcluster.check.CheckFailedError if a promise was broken
     * @throws IllegalStateException if a queue with confirmed messages has no leader, or if no client has sent a message
     */
    @Override
    public CheckResult check() {
        return super.check();
    }
}

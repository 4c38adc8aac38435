package io.embeddedcluster.jms;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.internal.engine.ReplicaState;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.ForwardingCluster;
import io.embeddedcluster.internal.fault.ReplicaSetHandle;
import io.embeddedcluster.jms.internal.bridge.QueueCounts;
import io.embeddedcluster.jms.internal.catalog.BrokerFaults;
import io.embeddedcluster.jms.internal.engine.JmsEngine;
import io.embeddedcluster.jms.internal.engine.JmsUrls;
import io.embeddedcluster.world.ReplicaSet;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Optional;

/**
 * One running Artemis or ActiveMQ Classic broker in this JVM, or a pair of which one broker is active. Clients connect over TCP on the loopback address. Each
 * broker has one port for all its protocols, and needs no login.
 *
 * <p>The {@link #nodes()} are the {@link #brokers()}, and after them the {@link #lock()} of an Artemis pair.
 *
 * <p>A question about a queue takes the name of a queue, or {@code topic/subscription} for a subscription as {@link #queues()} lists it. The questions
 * wait half a minute for an active broker, and then throw an {@link IllegalStateException}.
 *
 * <p>Threading: any thread.
 */
public final class JmsCluster extends ForwardingCluster implements RunningCluster {

    private final JmsEngine engine;
    private final JmsFaults faults;

    JmsCluster(JmsEngine engine) {
        this(engine, new EngineHandle(engine, (active, nodes) -> new BrokerFaults(engine, active, nodes)));
    }

    private JmsCluster(JmsEngine engine, EngineHandle general) {
        super(general);
        this.engine = engine;
        this.faults = new JmsFaults(general);
        ClusterParts.register(this, general.faults());
    }

    /** {@return a builder for a new cluster} */
    public static JmsClusterBuilder builder() {
        return new JmsClusterBuilder();
    }

    /** {@return which broker runs} */
    public JmsBroker broker() {
        return engine.plan().isArtemis() ? JmsBroker.ARTEMIS : JmsBroker.CLASSIC;
    }

    /** {@return the URL for the broker's own client, which connects again until a broker serves} For Classic, this is the {@link #openWireUrl()}. */
    public String url() {
        return engine.plan().isArtemis() ? JmsUrls.core(engine.addresses()) : openWireUrl();
    }

    /** {@return the URL for activemq-client, with failover} */
    public String openWireUrl() {
        return JmsUrls.openWire(engine.addresses());
    }

    /** {@return the URL for Qpid JMS, with failover} */
    public String amqpUrl() {
        return JmsUrls.amqp(engine.addresses());
    }

    /** {@return the addresses of the brokers as {@code host:port,host:port}, for clients of STOMP and other clients of AMQP 1.0} */
    public String addresses() {
        return String.join(",", engine.addresses());
    }

    /** {@return the nodes of the brokers, active or not} */
    public List<ClusterNode> brokers() {
        return nodes().subList(0, engine.plan().brokerCount());
    }

    /** {@return the broker that serves clients} After a fault, the method waits until a broker serves. */
    public ClusterNode active() {
        engine.requireOpen();
        return brokers().get(engine.activeNumber() - 1);
    }

    /** {@return the brokers, with the words for a failover that all systems have} The active broker is the leader. */
    public ReplicaSet replicaSet() {
        engine.requireOpen();
        return new ReplicaSetHandle(
                this,
                new ReplicaState(
                        "the set " + brokers(),
                        () -> engine.leaders().stream().findFirst(),
                        () -> () -> brokers().stream().allMatch(ClusterNode::isRunning) && engine.hasRecovered()));
    }

    /**
     * Returns the node with the lock that decides which broker of an Artemis pair is active.
     *
     * @throws IllegalStateException if the cluster is no Artemis pair
     */
    public ClusterNode lock() {
        if (!engine.plan().replicates()) {
            throw new IllegalStateException(
                    "this cluster has no node for a lock (expected: a pair of Artemis brokers)");
        }
        return nodes().get(engine.plan().brokerCount());
    }

    /** {@return the names of all queues and subscriptions, sorted} */
    public List<String> queues() {
        engine.requireOpen();
        return List.copyOf(engine.queues().keySet());
    }

    /**
     * Returns the bodies of the messages that no consumer has acknowledged, as text and oldest first.
     *
     * @throws IllegalArgumentException if the broker has no such queue
     */
    public List<String> messages(String queue) {
        engine.requireOpen();
        return engine.bodies(queue);
    }

    /** {@return how many consumers a queue has; 0 if the broker has no such queue} */
    public int consumerCount(String queue) {
        engine.requireOpen();
        return Optional.ofNullable(engine.queues().get(queue))
                .map(QueueCounts::consumerCount)
                .orElse(0);
    }

    @Override
    public JmsFaults faults() {
        return faults;
    }

    /**
     * Checks that the brokers kept the promises of JMS. A confirmed persistent message stays until it is acknowledged, expires or becomes a dead letter. A consumer
     * gets the messages of one producer in their order. The summary names the messages that were lost, doubled or reordered although no promise was broken.
     *
     * @return the result, without anomalies
     * @throws io.embeddedcluster.check.CheckFailedError if a promise was broken
     * @throws IllegalStateException if no broker is active, or if no client has sent a message
     */
    @Override
    public CheckResult check() {
        return super.check();
    }
}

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
 * broker has one port for all its protocols. Your client can use {@code jakarta.jms}, {@code javax.jms}, AMQP 1.0 or STOMP, in any version.
 *
 * <p>The {@link #nodes()} are the {@link #brokers()}, and after them the {@link #lock()} of an Artemis pair.
 *
 * <p>A question about a queue takes the name of a queue, or {@code topic/subscription} for a subscription as {@link #queues()} lists it. The questions
 * wait half a minute for an active broker, and then throw an {@link IllegalStateException}.
 *
 * <p>If you check your application's work against a queue, {@code namedBy} says which field of a message identifies the work. A
 * message has the field {@code body}, and one field for each of your properties.
 *
 * <p>The {@link #history()} has the operations {@code connect}, {@code subscribe}, {@code send}, {@code acknowledge},
 * {@code prepare}, {@code commit}, {@code rollback} and {@code deliver}.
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

    /**
     * {@return the URL for the broker's own client, which connects again until a broker serves} For Classic, this is the {@link #openWireUrl()}.
     *
     * <p>With the Artemis client, a call during a lost connection can wait its whole {@code callTimeout} of 30 s.
     */
    public String url() {
        return engine.plan().isArtemis() ? JmsUrls.core(engine.addresses()) : openWireUrl();
    }

    /** {@return the URL for activemq-client, with failover} */
    public String openWireUrl() {
        return JmsUrls.openWire(engine.addresses());
    }

    /**
     * {@return the URL for Qpid JMS, with failover}
     *
     * <p>Without the option {@code jms.requestTimeout}, Qpid JMS can wait for ever after a second fault.
     */
    public String amqpUrl() {
        return JmsUrls.amqp(engine.addresses());
    }

    /**
     * {@return the addresses of the brokers as {@code host:port,host:port}, for clients of STOMP and other clients of AMQP 1.0}
     *
     * <p>A STOMP client must follow these rules:
     *
     * <ul>
     *   <li>A persistent message needs the header {@code persistent:true}.
     *   <li>On Artemis, the client must mark a topic in one of two ways. It can begin the destination with {@code /topic/}. Or it
     *       can set the header {@code destination-type} or {@code subscription-type} to {@code MULTICAST}.
     *   <li>To make Artemis treat destinations with the prefix {@code /queue/} as queues, set the config
     *       {@code acceptorConfigurations.artemis.params.anycastPrefix=/queue/}.
     * </ul>
     */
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
     * Returns the node with the lock that decides which broker of an Artemis pair is active. This node has the name {@code jms-lock}.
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
     * <p>Artemis keeps dead letters in the queue {@code DLQ}, and expired messages in {@code ExpiryQueue}. Classic has the queue
     * {@code ActiveMQ.DLQ}.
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
     * <p>The check follows each message, including prefetched messages. It has these findings:
     *
     * <ul>
     *   <li>{@code lost-message}: a message has vanished, although it was not acknowledged, expired, deleted or moved. The check
     *       fails if the message was persistent and confirmed, or was the dead letter of such a message.
     *   <li>{@code duplicate-message}: a client has sent an equal message after the answer to its send was lost, or two equal
     *       messages have the same {@code JMSMessageID}. This never fails the check.
     *   <li>{@code redelivered-message}: the broker has delivered a message again. This never fails the check.
     *   <li>{@code reordered-message}: the messages of one producer, priority and delivery mode came out of order. The check fails
     *       if the queue had one consumer, and the broker has run without an interruption.
     * </ul>
     *
     * <p>The check has these limits:
     *
     * <ul>
     *   <li>If a consumer acknowledges in a transaction, the check does not know whether the broker has answered the commit. So it
     *       accepts a second delivery of such a message.
     *   <li>Without a {@code JMSMessageID}, the check cannot match a confirmation to its message. So it treats such a message as
     *       confirmed only when all concurrent sends of the connection are confirmed.
     *   <li>The check treats a send in an XA transaction as confirmed only if the same connection commits the transaction. So it
     *       misses the loss of a message that another connection has committed.
     *   <li>If an XA transaction has prepared the acknowledgement of a message, the broker hides this message. The check cannot
     *       distinguish a hidden message from a lost message, so it skips the message until a broker delivers it again.
     *   <li>With Classic, the checks see a delayed message only when it is due. They ignore temporary queues, and subscriptions
     *       that are not durable.
     * </ul>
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

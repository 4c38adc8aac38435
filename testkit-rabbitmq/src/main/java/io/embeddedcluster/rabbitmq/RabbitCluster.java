package io.embeddedcluster.rabbitmq;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.fault.FaultInjector;
import io.embeddedcluster.internal.hazard.Production;
import io.embeddedcluster.internal.history.RecordText;
import io.embeddedcluster.rabbitmq.internal.engine.QueueReader;
import io.embeddedcluster.rabbitmq.internal.engine.RabbitEngine;
import io.embeddedcluster.rabbitmq.internal.hazard.RabbitProduction;
import io.embeddedcluster.rabbitmq.internal.queue.QueueState;
import io.embeddedcluster.rabbitmq.internal.topology.QueueDefinition;
import io.embeddedcluster.rabbitmq.internal.topology.Resource;
import io.embeddedcluster.world.Await;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A running RabbitMQ cluster in this JVM. Clients of AMQP 0-9-1 connect over TCP on the loopback address.
 *
 * <p>The questions about a queue mean the default virtual host, and wait some seconds if the queue is electing a leader. They throw an {@link
 * IllegalArgumentException} if no running node knows the queue, and an {@link IllegalStateException} if the queue has no leader.
 *
 * <p>Threading: any thread.
 */
public final class RabbitCluster implements RunningCluster {

    private final RabbitEngine engine;
    private final EngineHandle general;
    private final RabbitFaults faults;

    RabbitCluster(RabbitEngine engine) {
        this.engine = engine;
        this.general = new EngineHandle(engine, (active, nodes) -> new FaultInjector(engine, active, nodes) {
            @Override
            protected Production production() {
                return new RabbitProduction(engine, nodes);
            }
        });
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

    /** {@return the config {@code default_user}; {@code guest} by default} */
    public String user() {
        return engine.config().user();
    }

    /** {@return the config {@code default_pass}; {@code guest} by default} */
    public String password() {
        return engine.config().password();
    }

    /** {@return the config {@code default_vhost}} */
    public String virtualHost() {
        return engine.config().virtualHost();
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

    /** {@return the numbers, the leader and the members of a queue} */
    public QueueView queue(String name) {
        QueueDefinition queue = definition(name);
        QueueReader.Led<List<Integer>> counts =
                engine.askLeader(queue, state -> List.of(state.readyCount(), state.heldCount(), state.consumerCount()));
        return new QueueView(
                counts.answer().get(0),
                counts.answer().get(1),
                counts.answer().get(2),
                node(counts.leader()),
                queue.members().stream().sorted().map(this::node).toList());
    }

    /** {@return the bodies of the messages in a queue as UTF-8: first the unacknowledged messages, and then the ready messages in their order} */
    public List<String> messages(String queue) {
        return engine.askLeader(definition(queue), QueueState::messages).answer().stream()
                .map(stored -> RecordText.whole(stored.message().content().body()))
                .toList();
    }

    private QueueDefinition definition(String name) {
        engine.requireOpen();
        return engine.reader()
                .find(Resource.queue(virtualHost(), name))
                .orElseThrow(() ->
                        new IllegalArgumentException("queue: " + name + " (expected: one that a running node knows: "
                                + engine.reader().queues().stream()
                                        .map(queue -> queue.name().label())
                                        .toList() + ")"));
    }

    @Override
    public RabbitFaults faults() {
        return faults;
    }

    @Override
    public Await await() {
        return general.await();
    }

    @Override
    public History history() {
        return general.history();
    }

    @Override
    public long seed() {
        return general.seed();
    }

    @Override
    public List<ClusterNode> nodes() {
        return general.nodes();
    }

    @Override
    public Journal journal() {
        return general.journal();
    }

    /**
     * Checks that the nodes kept the promises of RabbitMQ. A confirmed message stays in its queue until a consumer or a limit removes it. A queue
     * delivers the messages of one channel in their order, marks each later delivery, and delivers no message that has left it.
     *
     * @return the result, without anomalies
     * @throws io.embeddedcluster.check.CheckFailedError if a promise was broken
     * @throws IllegalStateException if a queue with confirmed messages has no leader
     */
    @Override
    public CheckResult check() {
        return general.check();
    }

    @Override
    public String describe() {
        return general.describe();
    }

    @Override
    public void close() {
        general.close();
    }
}

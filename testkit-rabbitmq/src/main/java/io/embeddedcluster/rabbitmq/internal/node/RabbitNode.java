package io.embeddedcluster.rabbitmq.internal.node;

import io.embeddedcluster.internal.engine.live.NodeProgram;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.journal.Log;
import io.embeddedcluster.rabbitmq.internal.channel.Broker;
import io.embeddedcluster.rabbitmq.internal.channel.DirectReplies;
import io.embeddedcluster.rabbitmq.internal.channel.Login;
import io.embeddedcluster.rabbitmq.internal.cluster.Alarm;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeParts;
import io.embeddedcluster.rabbitmq.internal.cluster.NodeSetup;
import io.embeddedcluster.rabbitmq.internal.connection.ClientConnection;
import io.embeddedcluster.rabbitmq.internal.link.QueueLinks;
import io.embeddedcluster.rabbitmq.internal.management.ManagementApi;
import io.embeddedcluster.rabbitmq.internal.replica.DelayedMessages;
import io.embeddedcluster.rabbitmq.internal.replica.HostedQueues;
import io.embeddedcluster.rabbitmq.internal.topology.Change;
import io.embeddedcluster.rabbitmq.internal.topology.Topology;
import io.embeddedcluster.rabbitmq.internal.wire.ReplyCode;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * One run of a node. It serves clients only after it has the present topology, so a node without a majority does not start, as in RabbitMQ.
 * Clients that connect earlier wait.
 */
public final class RabbitNode implements NodeProgram {

    /** How long a node that shuts down waits for other nodes to take over. */
    private static final Duration HANDOVER_LIMIT = Duration.ofSeconds(1);

    private static final Duration HANDOVER_PAUSE = Duration.ofMillis(2);

    private static final Log LOG = Log.of(RabbitNode.class);

    private enum State {
        STARTING,
        SERVING,
        ENDING
    }

    private final NodeParts node;
    private final Broker broker;
    private final HostedQueues queues;
    private final ManagementApi management;
    private final Set<ClientConnection> connections = new LinkedHashSet<>();
    private State state = State.STARTING;
    private boolean isFull;
    private boolean hasWarned;

    /** Makes a node that has not started. */
    public RabbitNode(Host host, NodeSetup setup) {
        this.node = NodeParts.of(host, setup);
        QueueLinks links = new QueueLinks(node);
        this.broker = new Broker(node, links, new DirectReplies(node), new DelayedMessages(node, links));
        this.queues = new HostedQueues(node, links, broker.delayed(), this::checkAlarms);
        this.management = new ManagementApi(broker, queues, this::connections, this::isServing);
    }

    @Override
    public void start() {
        node.watcher().nodeStarted(node.self());
        node.alarms().listen(() -> connections().forEach(ClientConnection::alarmsChanged));
        node.host()
                .network()
                .listen(stream -> stream.isInternal() ? node.peers().accept(stream) : accept(stream));
        node.peers().start();
        node.onDisk(() -> node.metadata().start(node.raft(), node.peers().all(), this::topologyChanged));
        node.metadata().submit(new Change.NodeStarted(node.self()), this::beginToServe);
        tick();
    }

    // Reference rabbitmq#times-and-behaviour: a client of a node that is starting | is refused | waits until its
    // handshake times out, or until the node is ready
    private StreamHandler accept(Stream stream) {
        ClientConnection connection = new ClientConnection(broker, stream, connections::remove);
        connections.add(connection);
        if (state == State.SERVING) {
            connection.start();
        }
        return connection;
    }

    private void beginToServe() {
        if (state == State.STARTING) {
            state = State.SERVING;
            queues.start();
            broker.delayed().start();
            node.host().journal().record("node-ready", "queues=" + queues.all().size());
            connections.forEach(ClientConnection::start);
        }
    }

    private void topologyChanged() {
        if (state != State.SERVING) {
            return;
        }
        for (ClientConnection connection :
                node.topology().takeLossOfAccess() ? connections() : List.<ClientConnection>of()) {
            connection
                    .login()
                    .flatMap(this::reasonToClose)
                    .ifPresent(reason -> connection.fail(ReplyCode.CONNECTION_FORCED.because(reason), 0));
        }
        queues.follow();
    }

    // Reference rabbitmq#times-and-behaviour: the error text for a deleted virtual host | `is down` or `is deleted` |
    // `is down`
    private Optional<String> reasonToClose(Login login) {
        if (node.topology().virtualHost(login.virtualHost()).isEmpty()) {
            return Optional.of("vhost '" + login.virtualHost() + "' is down");
        }
        return node.topology().user(login.user()).isEmpty()
                ? Optional.of("user '" + login.user() + "' is deleted")
                : Optional.empty();
    }

    private void tick() {
        // Reference rabbitmq#behaviour-under-faults: a failed disk | the node of this disk dies
        if (node.raft().hasFailed()) {
            throw node.diskHasFailed("a Raft log cannot be written");
        }
        node.metadata().tick();
        broker.links().tick();
        queues.tick();
        broker.delayed().tick();
        checkAlarms();
        node.host().timers().scheduleLoosely(HostedQueues.TICK, this::tick);
    }

    // Reference rabbitmq#times-and-behaviour: the memory alarm begins | at a share of the machine's memory | when the
    // messages of one node fill its [part of the heap](#memory)
    /** Raises and clears the alarms of this node: the alarms of faults, and the memory alarm if the messages need too much heap. */
    public void checkAlarms() {
        Set<Alarm> alarms = EnumSet.noneOf(Alarm.class);
        alarms.addAll(node.setup().raisedAlarms().get());
        boolean wasFull = isFull;
        long heapBytes = queues.heapBytes() + broker.delayed().heapBytes();
        long mostBytes = node.config().memoryWatermarkBytes(node.setup().nodeCount());
        isFull = heapBytes >= mostBytes;
        // With a slow consumer, the alarm comes and goes all the time.
        hasWarned &= heapBytes >= mostBytes / 2;
        if (isFull && !wasFull) {
            reportFullMemory();
        }
        if (isFull) {
            alarms.add(Alarm.MEMORY);
        }
        node.alarms().set(alarms);
    }

    /** A blocked publisher only waits, so without the line in the log, the test would hang without a reason. */
    private void reportFullMemory() {
        String reason = "its messages fill "
                + node.config().watermarkInWords(node.setup().nodeCount());
        node.host().journal().record("memory-full", "reason=" + reason);
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "{} blocks all publishers with a memory alarm, because {}",
                    node.host().name(),
                    reason);
        }
    }

    @Override
    public void shutdown(Runnable done) {
        state = State.ENDING;
        for (ClientConnection connection : connections()) {
            connection.fail(
                    ReplyCode.CONNECTION_FORCED.because("broker forced connection closure with reason 'shutdown'"), 0);
            connection.close();
        }
        long deadlineNanos = node.host().clock().nanos() + HANDOVER_LIMIT.toNanos();
        await(broker.links()::isIdle, deadlineNanos, () -> {
            queues.shutdown();
            broker.delayed().shutdown();
            node.raft().handOver();
            await(() -> !node.raft().leadsAny(), deadlineNanos, done);
        });
    }

    private void await(BooleanSupplier condition, long deadlineNanos, Runnable next) {
        node.host().timers().schedule(HANDOVER_PAUSE, () -> {
            if (condition.getAsBoolean() || node.host().clock().nanos() >= deadlineNanos) {
                next.run();
            } else {
                await(condition, deadlineNanos, next);
            }
        });
    }

    /** {@return whether the node serves clients} */
    public boolean isServing() {
        return state == State.SERVING;
    }

    /** {@return whether the node serves clients, reaches all nodes, and knows the leader of each queue} */
    public boolean hasRecovered() {
        return isServing()
                && node.metadata().hasLeader()
                && node.peers().all().stream().allMatch(node.peers()::isUp)
                && node.topology().queues().stream()
                        .allMatch(queue -> broker.links().leaderOf(queue.id()) != 0)
                && queues.all().stream().allMatch(queue -> !queue.leads() || queue.isReplicated());
    }

    /** {@return the parts that the channels of this node share} */
    public Broker broker() {
        return broker;
    }

    /** {@return this node's copy of the topology} */
    public Topology topology() {
        return node.topology();
    }

    /** {@return the queues of which this node is a member} */
    public HostedQueues queues() {
        return queues;
    }

    /** {@return the management API} */
    public ManagementApi management() {
        return management;
    }

    /** {@return the sockets of all clients} */
    public List<ClientConnection> connections() {
        return List.copyOf(connections);
    }
}

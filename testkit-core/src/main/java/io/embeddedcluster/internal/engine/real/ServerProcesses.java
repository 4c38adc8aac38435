package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.check.AcknowledgementLedger;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.live.DiskPolicy;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.real.ServerAddress.Ports;
import io.embeddedcluster.internal.engine.real.ServerConfigs.Server;
import io.embeddedcluster.internal.host.DiskSpace;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.host.live.PortReservation;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.kafka.model.Uuid;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The server processes of one cluster with the nodes in front of them. Starts them as a plan says.
 *
 * <p>Threading: any thread but an event loop.
 */
final class ServerProcesses implements AutoCloseable {

    /** Six JVMs start at once, perhaps on a busy machine. */
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    private static final DiskPolicy NO_DISK = new DiskPolicy(DiskSpace.unlimited(), false);

    private final ClusterPlan plan;
    private final KafkaCode code;
    private final ServerConfigs configs;
    private final String clusterId;
    private final LiveNodes live;
    private final ChildProcesses children;
    private final AcknowledgementLedger ledger = new AcknowledgementLedger();
    private final RelayedTopics topics = new RelayedTopics();
    private final ControllerNews news = new ControllerNews();
    private final List<NodeSlot<ServerNode>> brokers = new CopyOnWriteArrayList<>();
    private final List<NodeSlot<ServerNode>> controllers = new CopyOnWriteArrayList<>();
    private final List<Server> servers = new CopyOnWriteArrayList<>();
    private final List<PortReservation> processPorts = new ArrayList<>();
    private final Map<String, ServerProcess> processes = new ConcurrentHashMap<>();

    private ServerProcesses(ClusterPlan plan, KafkaCode code, long seed) {
        this.plan = plan;
        this.code = code;
        this.configs = new ServerConfigs(plan); // checks all configs before anything starts
        this.clusterId =
                Uuid.random(new RandomStreams(seed).stream("cluster-id")).toString();
        this.children = new ChildProcesses();
        this.live = new LiveNodes(seed);
    }

    /**
     * Starts the servers, and returns when all accept connections.
     *
     * @throws IllegalArgumentException if a config is unknown or not allowed; then nothing has started
     * @throws EngineException if a process ends or does not answer in time; the message has its last lines
     */
    static ServerProcesses start(ClusterPlan plan, KafkaCode code) {
        ServerProcesses started = new ServerProcesses(plan, code, LiveNodes.seedFor(plan.seed()));
        try {
            started.boot();
            return started;
        } catch (RuntimeException | Error problem) {
            try {
                started.close();
            } catch (RuntimeException whileClosing) {
                problem.addSuppressed(whileClosing);
            }
            throw problem;
        }
    }

    private void boot() {
        Map<Integer, NodeName> nodes = new TreeMap<>();
        plan.brokerIds().forEach(id -> nodes.put(id, NodeName.of("broker", id)));
        for (int id = 1; id <= plan.quorum(); id++) {
            nodes.put(ServerConfigs.controllerId(id), NodeName.of("quorum", id));
        }
        PeerConnections peers = new PeerConnections(nodes);
        plan.brokerIds().forEach(id -> addBroker(id, peers));
        for (int id = 1; id <= plan.quorum(); id++) {
            addController(id, peers);
        }
        prepareProcesses();
        slots().forEach(NodeSlot::start);
        boolean areReady = live.await("all servers accept connections", START_LIMIT, () -> {
            slots().filter(slot -> !slot.isRunning()).findFirst().ifPresent(slot -> {
                throw new EngineException(
                        code.suspectedFlaw().map(flaw -> flaw + ".\n").orElse("") + slot.name()
                                + " did not start; its last lines:\n" + lastLines(slot));
            });
            return slots().allMatch(ServerProcesses::isReady);
        });
        if (!areReady) {
            NodeSlot<ServerNode> late =
                    slots().filter(slot -> !isReady(slot)).findFirst().orElseThrow();
            throw new EngineException(late.name() + " accepts no connections after " + START_LIMIT
                    + "; its last lines:\n" + lastLines(late));
        }
    }

    private String lastLines(NodeSlot<?> slot) {
        return process(slot.name()).lastLines();
    }

    private ServerProcess process(NodeName node) {
        return Objects.requireNonNull(processes.get(node.value()));
    }

    private static boolean isReady(NodeSlot<ServerNode> slot) {
        return slot.ask("say whether its process accepts connections", ServerNode::isReady)
                .orElse(false);
    }

    private Stream<NodeSlot<ServerNode>> slots() {
        return Stream.concat(brokers.stream(), controllers.stream());
    }

    private void addBroker(int id, PeerConnections peers) {
        NodeName name = NodeName.of("broker", id);
        NodeSlot<ServerNode> slot = slot(name, plan.brokerPortBase(), id);
        brokers.add(slot);
        if (plan.access().needsTls()) {
            slot.useTls(0, TlsPolicy.REQUIRED);
        }
        ServerAddress address = new ServerAddress(
                ports(name, slot.address().getPort()),
                ports(name, live.openProgramPort(peers)),
                ports(name, live.openProgramPort(firstBytes -> Optional.of(name))));
        servers.add(new Server(name.value(), id, false, address, disk(name.value())));
    }

    private void addController(int id, PeerConnections peers) {
        NodeName name = NodeName.of("quorum", id);
        controllers.add(slot(name, plan.quorumPortBase(), id));
        Ports only = ports(name, live.openProgramPort(peers));
        servers.add(new Server(name.value(), id, true, new ServerAddress(only, only, only), disk(name.value())));
    }

    private NodeSlot<ServerNode> slot(NodeName name, int portBase, int id) {
        return live.add(name, portBase == 0 ? 0 : portBase + id, NO_DISK, this::node);
    }

    private Ports ports(NodeName name, int advertised) {
        PortReservation ofProcess = PortReservation.forProcess(name.value());
        processPorts.add(ofProcess);
        return new Ports(advertised, ofProcess.address().getPort());
    }

    private void prepareProcesses() {
        ServerFiles files = new ServerFiles(children, code);
        List<Server> voters = servers.stream().filter(Server::isController).toList();
        List<String> format = plan.isQuorumOutside()
                ? List.of()
                : Stream.concat(Stream.of(clusterId), configs.features().stream())
                        .toList();
        for (Server server : servers) {
            List<String> command = files.command(server, configs.of(server, voters), format);
            processes.put(server.name(), new ServerProcess(children, server.name(), command));
        }
    }

    private ServerNode node(Host host) {
        Server server = servers.stream()
                .filter(each -> each.name().equals(host.name().value()))
                .findFirst()
                .orElseThrow();
        return new ServerNode(
                host,
                process(host.name()),
                server,
                servers.stream().filter(other -> !other.equals(server)).toList(),
                news,
                new RelayedExchanges(host, new NodeObserver(host, List.of(ledger)), topics),
                reason -> died(host.name(), reason));
    }

    private void died(NodeName name, String reason) {
        live.journal().record(name.value(), "process-ended", reason);
        NodeSlot<?> slot = live.slot(name.value());
        if (slot.isRunning()) {
            slot.kill();
        }
    }

    private Path disk(String name) {
        return children.folder().resolve(name);
    }

    ServerSecurity security() {
        return configs.security();
    }

    /** {@return the folder with the files of the servers} */
    Path folder() {
        return children.folder();
    }

    LiveNodes live() {
        return live;
    }

    /** {@return the records that the brokers have acknowledged to clients so far} */
    AcknowledgementLedger ledger() {
        return ledger;
    }

    /** {@return the slots of the brokers, in the order of their node ids} */
    List<NodeSlot<ServerNode>> brokers() {
        return Collections.unmodifiableList(brokers);
    }

    /** {@return the slots of the controllers, in the order of their ids} */
    List<NodeSlot<ServerNode>> controllers() {
        return Collections.unmodifiableList(controllers);
    }

    private NodeSlot<ServerNode> broker(int id) {
        return brokers.get(id - plan.firstBrokerId());
    }

    /** {@return whether the process of a broker runs and accepts clients} */
    boolean isResponsive(int broker) {
        return isReady(broker(broker));
    }

    /** {@return the files of a replica on this broker} */
    ReplicaFiles files(int broker, String partition) {
        return new ReplicaFiles(disk(broker(broker).name().value()), partition);
    }

    /** {@return the addresses at which the testkit itself reaches the brokers, past all faults} */
    String engineAddresses() {
        return String.join(
                ",",
                servers.stream()
                        .filter(server -> !server.isController())
                        .map(server -> LiveNodes.ADDRESS + ":"
                                + server.address().engine().advertised())
                        .toList());
    }

    /** Ends all processes and nodes, and deletes all files. */
    @Override
    public void close() {
        try {
            processes.values().forEach(ServerProcess::kill);
            children.close();
        } finally {
            processPorts.forEach(PortReservation::close);
            live.close();
        }
    }
}

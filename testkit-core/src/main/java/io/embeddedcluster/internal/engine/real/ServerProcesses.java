package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.live.NodeSlot;
import io.embeddedcluster.internal.engine.process.ChildProcesses;
import io.embeddedcluster.internal.engine.process.ProcessNodes;
import io.embeddedcluster.internal.engine.real.ServerAddress.Ports;
import io.embeddedcluster.internal.engine.real.ServerConfigs.Server;
import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.live.TlsPolicy;
import io.embeddedcluster.internal.judge.check.AcknowledgementLedger;
import io.embeddedcluster.internal.observer.NodeObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The server processes of one cluster with the nodes in front of them. Starts them as a plan says.
 *
 * <p>Threading: any thread but an event loop.
 */
final class ServerProcesses implements AutoCloseable {

    private final ClusterPlan plan;
    private final KafkaCode code;
    private final ServerConfigs configs;
    private final String clusterId;
    private final ProcessNodes processes;
    private final LiveNodes live;
    private final ChildProcesses children;
    private final AcknowledgementLedger ledger = new AcknowledgementLedger();
    private final AcknowledgementLedger ofAnyAcks = AcknowledgementLedger.ofAnyAcks();
    private final RelayedTopics topics;
    private final ControllerNews news = new ControllerNews();
    private final List<NodeSlot<ServerNode>> brokers = new CopyOnWriteArrayList<>();
    private final List<NodeSlot<ServerNode>> controllers = new CopyOnWriteArrayList<>();
    private final List<Server> servers = new CopyOnWriteArrayList<>();

    private ServerProcesses(ClusterPlan plan, KafkaCode code, long seed) {
        this.plan = plan;
        this.code = code;
        this.configs = new ServerConfigs(plan); // checks all configs before anything starts
        this.clusterId = plan.clusterId(seed);
        this.topics = new RelayedTopics(plan.name());
        this.processes = new ProcessNodes(seed, KafkaMain.class, PasswordFileHandler.class);
        this.children = processes.children();
        this.live = processes.live();
    }

    /**
     * Starts the servers, and returns when all accept connections.
     *
     * @throws IllegalArgumentException if a config is unknown or not allowed; then nothing has started
     * @throws EngineException if a process ends or does not answer in time; the message has its last lines
     */
    static ServerProcesses start(ClusterPlan plan, KafkaCode code) {
        ServerProcesses started = new ServerProcesses(plan, code, LiveNodes.seedFor(plan.seed()));
        ProcessNodes.orClose(started::boot, started.processes::close);
        return started;
    }

    private void boot() {
        Map<Integer, NodeName> nodes = new TreeMap<>();
        plan.brokerIds().forEach(id -> nodes.put(id, NodeName.of(plan.name(), "broker", id)));
        for (int id = 1; id <= plan.quorum(); id++) {
            nodes.put(ServerConfigs.controllerId(id), NodeName.of(plan.name(), "quorum", id));
        }
        PeerConnections peers = new PeerConnections(nodes);
        plan.brokerIds().forEach(id -> addBroker(id, peers));
        for (int id = 1; id <= plan.quorum(); id++) {
            addController(id, peers);
        }
        prepareProcesses();
        processes.start(() -> code.suspectedFlaw().map(flaw -> flaw + ".\n").orElse(""));
    }

    private void addBroker(int id, PeerConnections peers) {
        NodeName name = NodeName.of(plan.name(), "broker", id);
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
        NodeName name = NodeName.of(plan.name(), "quorum", id);
        controllers.add(slot(name, plan.quorumPortBase(), id));
        Ports only = ports(name, live.openProgramPort(peers));
        servers.add(new Server(name.value(), id, true, new ServerAddress(only, only, only), disk(name.value())));
    }

    private NodeSlot<ServerNode> slot(NodeName name, int portBase, int id) {
        return processes.add(name, portBase == 0 ? 0 : portBase + id, this::node);
    }

    private Ports ports(NodeName name, int advertised) {
        return new Ports(advertised, processes.reservePort(name));
    }

    private void prepareProcesses() {
        ServerFiles files = new ServerFiles(children, code);
        List<String> format = plan.isQuorumOutside()
                ? List.of()
                : Stream.concat(Stream.of(clusterId), configs.features().stream())
                        .toList();
        for (Server server : servers) {
            List<String> command = files.command(server, configs.of(server, voters()), format);
            processes.define(new NodeName(server.name()), command, ServerProcesses::askToStop);
        }
    }

    private List<Server> voters() {
        return servers.stream().filter(Server::isController).toList();
    }

    /** Changes some configs of a broker from its next start on. */
    void configure(int broker, Map<String, String> changes) {
        configs.change(broker, changes);
        Server server = servers.get(broker - plan.firstBrokerId());
        ServerFiles.writeConfigs(folder(), server, configs.of(server, voters()));
    }

    ServerConfigs configs() {
        return configs;
    }

    /** {@link KafkaMain} stops its server when it reads a line. */
    private static void askToStop(Process server) {
        try {
            server.getOutputStream().write('\n');
            server.getOutputStream().flush();
        } catch (IOException hasEnded) {
            // The end of the process is what the caller waits for.
        }
    }

    private ServerNode node(Host host) {
        Server server = servers.stream()
                .filter(each -> each.name().equals(host.name().value()))
                .findFirst()
                .orElseThrow();
        return new ServerNode(
                host,
                processes.process(host.name()),
                server,
                servers.stream().filter(other -> !other.equals(server)).toList(),
                news,
                new RelayedExchanges(host, new NodeObserver(host, List.of(ledger, ofAnyAcks)), topics),
                reason -> processes.died(host.name(), reason));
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

    /** {@return all records that their producers take for written} */
    AcknowledgementLedger ofAnyAcks() {
        return ofAnyAcks;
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
        return ProcessNodes.isReady(broker(broker));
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
        processes.close();
    }
}

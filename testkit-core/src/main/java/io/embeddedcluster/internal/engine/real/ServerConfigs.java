package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.OutsideEnsemble;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.real.ServerAddress.Ports;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.zookeeper.client.ZkServerAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** The configs of each server process. */
final class ServerConfigs {

    private static final String PEERS = "PEERS";
    private static final int FIRST_CONTROLLER_ID = 10_000;
    private static final int MOST_REPLICAS = 3;

    /** A broker in a KRaft cluster has heartbeats instead of a session in ZooKeeper. */
    private static final String SESSION_TIMEOUT = "broker.session.timeout.ms";

    /** These decide how fast a cluster notices and repairs something. The brokers in this JVM have similar values. */
    private static final Map<String, String> FAST = Map.of(
            SESSION_TIMEOUT,
            "2000",
            "broker.heartbeat.interval.ms",
            "200",
            "group.initial.rebalance.delay.ms",
            "50",
            "replica.high.watermark.checkpoint.interval.ms",
            "200",
            "replica.lag.time.max.ms",
            "3000");

    /** These make a start cheap. */
    private static final Map<String, String> SMALL = Map.of(
            "num.network.threads", "1",
            "log.cleaner.dedupe.buffer.size", "4000000",
            "offsets.topic.num.partitions", "3",
            "transaction.state.log.num.partitions", "3",
            "share.coordinator.state.topic.num.partitions", "3");

    private final ClusterPlan plan;
    private final BrokerConfigs brokers;
    private final String ensemble;

    /**
     * Reads the configs of a plan.
     *
     * @throws IllegalArgumentException if a config is unknown or not allowed
     */
    ServerConfigs(ClusterPlan plan) {
        this.plan = plan;
        this.brokers = BrokerConfigs.of(plan.brokerIds(), plan.brokerConfig());
        this.ensemble = plan.isQuorumOutside()
                ? OutsideEnsemble.parse(plan.quorumConnectString()).servers().stream()
                        .map(ServerConfigs::resolved)
                        .collect(Collectors.joining(","))
                : "";
    }

    /** Resolves the name here, so that an unknown host is refused before a process starts. */
    private static String resolved(ZkServerAddress.Tcp server) {
        try {
            InetAddress address = InetAddress.getByName(server.host());
            String host = address.getHostAddress();
            return (address instanceof Inet6Address ? "[" + host + "]" : host) + ":" + server.port();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "quorumConnectString: unknown host " + server.host() + " (expected: a host that can be resolved)",
                    e);
        }
    }

    /** {@return the node id of a quorum node in Kafka; brokers and controllers may not share ids} */
    static int controllerId(int quorumNode) {
        return FIRST_CONTROLLER_ID + quorumNode;
    }

    /** {@return the id of the quorum node with this node id in Kafka} */
    static int quorumNode(int controllerId) {
        return controllerId - FIRST_CONTROLLER_ID;
    }

    /** {@return the configs of a server} */
    Map<String, String> of(Server server, List<Server> controllers) {
        return server.isController() ? ofController(server, controllers) : ofBroker(server, controllers);
    }

    private Map<String, String> ofBroker(Server server, List<Server> controllers) {
        Map<String, String> configs = configured(server.id());
        configs.putAll(common(server));
        configs.putAll(
                plan.isQuorumOutside() ? onZooKeeper(server) : inKraftCluster(server.id(), "broker", controllers));
        configs.put("listeners", listeners(server.address(), Ports::process));
        configs.put("advertised.listeners", listeners(server.address(), Ports::advertised));
        configs.put("inter.broker.listener.name", PEERS);
        return configs;
    }

    private static String listeners(ServerAddress address, ToIntFunction<Ports> port) {
        return String.join(
                ",",
                listener("CLIENTS", port.applyAsInt(address.clients())),
                listener(PEERS, port.applyAsInt(address.peers())),
                listener("ENGINE", port.applyAsInt(address.engine())));
    }

    private static String listener(String name, int port) {
        return name + "://" + LiveNodes.ADDRESS + ":" + port;
    }

    /** A controller also decides by configs of brokers, for example by the defaults of new topics. */
    private Map<String, String> ofController(Server server, List<Server> controllers) {
        Map<String, String> configs = configured(server.id());
        configs.putAll(common(server));
        configs.putAll(inKraftCluster(controllerId(server.id()), "controller", controllers));
        configs.put(
                "listeners", listener("CONTROLLERS", server.address().peers().process()));
        configs.put(
                "advertised.listeners",
                listener("CONTROLLERS", server.address().peers().advertised()));
        configs.put("controller.quorum.election.timeout.ms", "500");
        configs.put("controller.quorum.fetch.timeout.ms", "1000");
        return configs;
    }

    private Map<String, String> configured(int broker) {
        Map<String, String> configs = new TreeMap<>(FAST);
        configs.putAll(SMALL);
        String replicas = String.valueOf(Math.min(MOST_REPLICAS, plan.brokers()));
        String inSync = String.valueOf(Math.min(2, plan.brokers()));
        for (String topic : List.of("transaction.state.log", "share.coordinator.state.topic")) {
            configs.put(topic + ".replication.factor", replicas);
            configs.put(topic + ".min.isr", inSync);
        }
        configs.put("offsets.topic.replication.factor", replicas);
        configs.putAll(brokers.of(broker).explicit());
        if (!plan.isQuorumOutside() && configs.containsKey(BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT)) {
            configs.put(SESSION_TIMEOUT, configs.remove(BrokerConfig.ZOOKEEPER_SESSION_TIMEOUT));
        }
        return configs;
    }

    private static Map<String, String> common(Server server) {
        return Map.of(
                "listener.security.protocol.map",
                "CLIENTS:PLAINTEXT,PEERS:PLAINTEXT,ENGINE:PLAINTEXT,CONTROLLERS:PLAINTEXT",
                "log.dirs",
                server.disk().toString());
    }

    private Map<String, String> onZooKeeper(Server server) {
        return Map.of("broker.id", String.valueOf(server.id()), "zookeeper.connect", ensemble);
    }

    private static Map<String, String> inKraftCluster(int nodeId, String role, List<Server> controllers) {
        return Map.of(
                "node.id",
                String.valueOf(nodeId),
                "process.roles",
                role,
                "controller.listener.names",
                "CONTROLLERS",
                "controller.quorum.voters",
                controllers.stream()
                        .map(each -> controllerId(each.id()) + "@" + LiveNodes.ADDRESS + ":"
                                + each.address().peers().advertised())
                        .collect(Collectors.joining(",")));
    }

    /**
     * One server of the cluster.
     *
     * @param name of its node, as in {@code broker-1}
     * @param id among the nodes of its kind
     * @param isController or else it is a broker
     * @param disk the folder with its data
     */
    record Server(String name, int id, boolean isController, ServerAddress address, Path disk) {}
}

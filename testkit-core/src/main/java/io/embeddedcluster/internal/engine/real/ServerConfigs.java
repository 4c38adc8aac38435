package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.OutsideEnsemble;
import io.embeddedcluster.internal.engine.kafka.QuorumNodeControl;
import io.embeddedcluster.internal.engine.kafka.ZoneLayout;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.internal.engine.real.ServerAddress.Ports;
import io.embeddedcluster.internal.kafka.config.BrokerConfig;
import io.embeddedcluster.internal.kafka.config.BrokerConfigs;
import io.embeddedcluster.internal.kafka.log.LogConfig;
import io.embeddedcluster.internal.zookeeper.client.ZkServerAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The configs of each server process. */
final class ServerConfigs {

    private static final String PEERS = "PEERS";
    private static final int MOST_REPLICAS = 3;

    private static final String SESSION_TIMEOUT = BrokerConfigs.KRAFT_SESSION_TIMEOUT;
    private static final String IMBALANCE_INTERVAL = "leader.imbalance.check.interval.seconds";
    private static final String UNCLEAN_INTERVAL = "unclean.leader.election.interval.ms";
    private static final long HEARTBEAT_MILLIS = 200;

    // Reference kafka#the-engine-kafka: A failover takes 2 s, or 6 s with ZooKeeper.
    /** These decide how fast a cluster notices and repairs something. The brokers in this JVM have similar values. */
    private static final Map<String, String> FAST = Map.ofEntries(
            Map.entry(SESSION_TIMEOUT, "2000"),
            Map.entry("group.initial.rebalance.delay.ms", "50"),
            Map.entry("group.share.assignment.interval.ms", "0"),
            Map.entry("group.streams.assignment.interval.ms", "0"),
            Map.entry("group.streams.initial.rebalance.delay.ms", "0"),
            Map.entry(IMBALANCE_INTERVAL, "1"),
            Map.entry("log.flush.start.offset.checkpoint.interval.ms", "200"),
            Map.entry("replica.high.watermark.checkpoint.interval.ms", "200"),
            Map.entry("replica.lag.time.max.ms", "3000"),
            Map.entry("transaction.abort.timed.out.transaction.cleanup.interval.ms", "100"),
            Map.entry(UNCLEAN_INTERVAL, "1000"));

    /** The lowest limits that Kafka allows for the times of groups. */
    private static final Map<String, String> LEAST_MILLIS =
            Map.of("heartbeat.interval.ms", "1", "session.timeout.ms", "1", "record.lock.duration.ms", "1000");

    /** In Kafka, these are features of the cluster, which the format of the disks sets. */
    private static final List<String> FEATURES = List.of("eligible.leader.replicas.version", "transaction.version");

    /** These make a start cheap. */
    private static final Map<String, String> SMALL = Map.of(
            "num.network.threads", "1",
            "log.cleaner.dedupe.buffer.size", "4000000",
            "offsets.topic.num.partitions", "3",
            "transaction.state.log.num.partitions", "3",
            "share.coordinator.state.topic.num.partitions", "3");

    private final ClusterPlan plan;
    private volatile BrokerConfigs brokers;
    private final ServerSecurity security;
    private final String ensemble;

    /**
     * Reads the configs of a plan.
     *
     * @throws IllegalArgumentException if a config is unknown or not allowed
     */
    ServerConfigs(ClusterPlan plan) {
        this.plan = plan;
        this.brokers =
                BrokerConfigs.of(plan.brokerIds(), plan.access().withAuthorizer(new ZoneLayout(plan).brokerConfig()));
        brokers.byId().values().forEach(ServerConfigs::requireNoTelemetry);
        this.security = new ServerSecurity(plan, brokers);
        this.ensemble = plan.isQuorumOutside()
                ? OutsideEnsemble.parse(plan.quorumConnectString()).servers().stream()
                        .map(ServerConfigs::resolved)
                        .collect(Collectors.joining(","))
                : "";
    }

    private static void requireNoTelemetry(BrokerConfig config) {
        if (config.booleanValue("client.telemetry.enable")) {
            throw new IllegalArgumentException(
                    "brokerConfig: client.telemetry.enable (expected: none, because real brokers need a plugin for the metrics of clients)");
        }
    }

    /**
     * Changes some configs of a broker.
     *
     * @throws IllegalArgumentException if a config is unknown or not allowed; then nothing has changed
     */
    synchronized void change(int broker, Map<String, String> changes) {
        BrokerConfig changed = BrokerConfigs.changed(brokers.of(broker), changes, plan.brokers());
        requireNoTelemetry(changed);
        LogConfig.validate(Map.of(), changed);
        brokers = brokers.with(broker, changed);
    }

    /** {@return the rack of each of these nodes that has one; the key is the name of the node} */
    Map<String, String> racks(List<NodeControl> brokerNodes, List<QuorumNodeControl> quorum) {
        return new ZoneLayout(plan).racks(brokerNodes, brokers, quorum);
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
        return BrokerConfigs.CONTROLLER_ID_BASE + quorumNode;
    }

    /** {@return the id of the quorum node with this node id in Kafka} */
    static int quorumNode(int controllerId) {
        return controllerId - BrokerConfigs.CONTROLLER_ID_BASE;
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
        FEATURES.forEach(configs::remove);
        fitLimits(configs);
        return configs;
    }

    // Reference kafka#the-engine-kafka: The testkit lowers Kafka's minimums for timeouts, so that your test can use
    // short ones.
    /** Kafka does not start with short times unless other configs allow them. Our own brokers need no such configs. */
    private static void fitLimits(Map<String, String> configs) {
        ToLongFunction<String> number =
                name -> Long.parseLong(configs.getOrDefault(name, "0").strip());
        for (String kind : List.of("group.consumer.", "group.share.", "group.streams.")) {
            configs.putIfAbsent(
                    kind + "heartbeat.interval.ms", configs.getOrDefault(kind + "min.heartbeat.interval.ms", "100"));
            LEAST_MILLIS.forEach((time, least) -> {
                if (configs.containsKey(kind + time)) {
                    configs.putIfAbsent(kind + "min." + time, least);
                    configs.putIfAbsent(
                            kind + "max." + time, String.valueOf(Math.max(60_000, number.applyAsLong(kind + time))));
                }
            });
        }
        for (String interval : List.of(IMBALANCE_INTERVAL, UNCLEAN_INTERVAL)) {
            configs.put(interval, String.valueOf(Math.max(1, number.applyAsLong(interval))));
        }
        configs.put(
                "broker.heartbeat.interval.ms",
                String.valueOf(Math.min(HEARTBEAT_MILLIS, 1 + number.applyAsLong(SESSION_TIMEOUT) / 4)));
        configs.putIfAbsent(
                "replica.fetch.wait.max.ms",
                String.valueOf(Math.min(500, number.applyAsLong("replica.lag.time.max.ms") / 2)));
    }

    /** {@return the features that the test has set, as in {@code transaction.version=1}} */
    List<String> features() {
        return FEATURES.stream()
                .filter(name -> brokers.ofAdded().explicit().containsKey(name))
                .map(name -> name + "=" + brokers.ofAdded().intValue(name))
                .toList();
    }

    ServerSecurity security() {
        return security;
    }

    private Map<String, String> common(Server server) {
        Map<String, String> configs =
                security.configs(brokers.of(server.id()), server.disk().resolveSibling(RealUsers.FILE));
        configs.put("log.dirs", server.disk().toString());
        return configs;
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

package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.SecurityProtocol;
import io.embeddedcluster.dropin.internal.command.KafkaTools;
import io.embeddedcluster.dropin.internal.command.ListenerChange;
import io.embeddedcluster.dropin.internal.command.MetadataShells;
import io.embeddedcluster.dropin.internal.command.Program;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.internal.listener.AdvertisedAddresses;
import io.embeddedcluster.internal.listener.AdvertisedConnection;
import io.embeddedcluster.world.RunningCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Brokers instead of a container of Kafka or of Redpanda. */
final class KafkaServers implements Servers {
    // Reference drop-in#images: `redpandadata/redpanda`, `vectorized/redpanda` | its Kafka 4.4 with a [schema
    // registry](schema-registry.md#containers) | Redpanda is not Kafka, so you must allow this replacement, as with
    // `-Dembeddedcluster.dropIn.ignore=version:redpandadata/redpanda`. Redpanda's admin API, REST proxy, `rpk`, SASL
    // and authorization are missing
    static final String REDPANDA = "(redpandadata|vectorized)/redpanda";

    private static final int ZOOKEEPER_PORT = 2181;
    private static final Pattern EXPORT = Pattern.compile("(?m)^export (KAFKA_\\w+)=(.*)");

    private final Recipe recipe;
    private final KafkaSetup setup;
    private final KafkaGroup group;
    private final Cluster cluster;
    private final int id;
    private final String release;
    private final Map<Integer, TranslatedPort> translated = new HashMap<>();

    private KafkaServers(Recipe recipe, KafkaSetup setup, KafkaGroup group, int id, String release) {
        this.release = release;
        this.recipe = recipe;
        this.setup = setup;
        this.group = group;
        this.id = id;
        cluster = group.cluster;
    }

    static Servers start(Recipe recipe) {
        String release = KafkaRecipe.release(recipe.image());
        int count = brokerCount(recipe);
        KafkaSecurity security = KafkaSecurity.of(recipe);
        KafkaSetup setup = security.setup();
        recipe.tolerate(setup.passiveNames());
        recipe.requireAllTaken();
        int id = WrongInputException.number(
                "node.id",
                setup.configs().getOrDefault("node.id", setup.configs().getOrDefault("broker.id", "1")));
        if (setup.configs().getOrDefault("process.roles", "").equals("controller")) {
            recipe.preferDocker("a controller");
            return new EmptyServers("an empty container, because the brokers have a quorum of their own", kafkaLog(id));
        }
        ClusterBuilder builder = setup.builder(1, count).kafkaVersion(release).firstBrokerId(id);
        KafkaServers servers = new KafkaServers(
                recipe,
                setup,
                KafkaGroup.join(id, recipe.surroundings(), security, security.secure(builder)),
                id,
                release);
        KafkaSetup.noteChanges(servers.cluster, 1, count);
        try {
            security.keys().ifPresent(servers::useKeys);
            setup.ports()
                    .forEach((name, port) -> recipe.surroundings()
                            .fixedPort(port)
                            .ifPresent(fixed -> servers.group.advertised.replace(
                                    servers.group.address(setup.protocol(name), id), fixed)));
            servers.advertise(setup.configs().getOrDefault("advertised.listeners", ""));
            if (recipe.image().is(REDPANDA)) {
                servers.startRegistry(Map.of());
            }
            return servers;
        } catch (RuntimeException failure) {
            servers.close();
            throw failure;
        }
    }

    // Reference drop-in#kafka: the environment variable `EMBEDDEDCLUSTER_BROKERS` | It sets how many brokers the
    // testkit starts for one Kafka container. By default, each partition then has one replica per broker, but at most
    // three. For a container in a Testcontainers `Network`, the value must be 1
    // Reference drop-in#kafka: a container sets its number of brokers with
    // [`EMBEDDEDCLUSTER_BROKERS`](../drop-in.md#add-faults), but needs a feature that the testkit lacks | The test
    // fails. The testkit does not fall back to Docker, because the real image would ignore this number. The container
    // runs in Docker only if the setting `embeddedcluster.dropIn.docker` names its image, or if [all containers run
    // there](#containers-that-run-in-docker)
    /** A proxy in the network can stand for only one broker. */
    private static int brokerCount(Recipe recipe) {
        boolean hasNetwork = recipe.surroundings().hasNetwork();
        Optional<Integer> wanted = recipe.takeVariable(Settings.BROKERS_OF_CONTAINER)
                .map(value -> WrongInputException.number(Settings.BROKERS_OF_CONTAINER, value));
        if (wanted.filter(count -> count < 1 || (hasNetwork && count > 1)).isPresent()) {
            throw new WrongInputException(Settings.BROKERS_OF_CONTAINER + ": " + wanted.get()
                    + (hasNetwork
                            ? " in a Network (expected: 1, and one container for each broker)"
                            : " (expected: at least 1)"));
        }
        return wanted.orElseGet(() -> hasNetwork ? 1 : Settings.brokersForOne());
    }

    void startRegistry(Map<String, String> config) {
        group.startRegistry(config);
    }

    private void useKeys(SSLContext keys) {
        for (Broker broker : ownBrokers()) {
            ClusterParts.of(cluster).engine().certificates().use(broker.name(), keys);
            setup.protocols().stream()
                    .map(protocol -> group.address(protocol, broker.id()))
                    .forEach(address -> group.advertised.replace(address, HostPort.portOf(address)));
        }
    }

    private List<Broker> ownBrokers() {
        return group.isOpen() ? List.of(cluster.broker(id)) : cluster.brokers();
    }

    /** A listener can advertise another port of this machine than its own, such as the port of a proxy. */
    private void advertise(String listeners) {
        KafkaSetup.listeners(listeners).forEach((name, address) -> {
            Integer port = setup.ports().get(name);
            int advertised = HostPort.portOf(address);
            if (port != null
                    && recipe.surroundings().hasNetwork()
                    && address.matches("(localhost|127\\.0\\.0\\.1):.*")
                    && !recipe.surroundings().publishedPort(port).equals(Optional.of(advertised))) {
                if (setup.protocol(name).name().endsWith("SSL")) {
                    throw new IllegalArgumentException(
                            "the listener " + name + " with TLS behind a proxy (expected: its published port)");
                }
                AdvertisedAddresses addresses = group.behindProxy(name, id, advertised);
                translated.computeIfAbsent(
                        port,
                        same -> AdvertisedConnection.openPort(
                                group.address(setup.protocol(name), id), () -> addresses, Served::keepDefect));
            }
        });
    }

    /** Testcontainers copies the script that starts the broker when it knows the published ports. */
    @Override
    public void receive(String path, String text) {
        if (path.endsWith("/testcontainers_start.sh")) {
            EXPORT.matcher(text).results().forEach(variable -> {
                if (variable.group(1).equals("KAFKA_ADVERTISED_LISTENERS")) {
                    advertise(variable.group(2));
                } else {
                    Served.announce(variable.group(1) + " in " + path + " has no effect.");
                }
            });
            if (setup.protocols().toString().contains("SASL")) {
                KafkaSecurity.addScramUsers(text, cluster);
            }
        } else if (!KafkaRecipe.acceptsForRedpanda(path, text)) {
            Servers.super.receive(path, text);
        }
    }

    @Override
    public Map<String, Program> programs() {
        MetadataShells shells = new MetadataShells(cluster);
        Map<String, Program> programs = new HashMap<>(
                Map.of("kafka-metadata-shell", shells::kraft, "kafka-configs", ListenerChange.of(id, this::advertise)));
        if (hasOwnZooKeeper()) {
            programs.put("zookeeper-shell", shells::zookeeper);
        }
        if (setup.protocols().contains(SecurityProtocol.PLAINTEXT)
                && Settings.has("org.apache.kafka.clients.admin.Admin")) {
            programs.putAll(KafkaTools.programs(group.address(SecurityProtocol.PLAINTEXT, id)));
        }
        return programs;
    }

    private boolean hasOwnZooKeeper() {
        return setup.configs().getOrDefault("zookeeper.connect", "").startsWith("localhost:");
    }

    @Override
    public String description() {
        int count = ownBrokers().size();
        return "Kafka " + release + (count == 1 ? "" : " with " + count + " brokers")
                + (isShared() ? ", as broker " + id + " of a cluster" : "")
                + (recipe.image().is(REDPANDA) ? ", which is not Redpanda" : "");
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.of(cluster);
    }

    @Override
    public List<NodeControl> nodes() {
        return Servers.super.nodes().stream()
                .filter(node -> recipe.image().is(REDPANDA) || !RegistryServers.isRegistry(node))
                .filter(node -> !group.isOpen()
                        || group.nodesOf(id).anyMatch(own -> own.name().equals(node.name())))
                .toList();
    }

    @Override
    public boolean isShared() {
        return group.isShared();
    }

    @Override
    public boolean hasSharedConnections(int port) {
        return recipe.image().is(REDPANDA) && port == RegistryServers.DEFAULT_PORT;
    }

    @Override
    public void restart() {
        if (!group.isOpen() || cluster.brokers().size() == 1) {
            Servers.super.restart();
        } else {
            group.start(id);
        }
    }

    @Override
    public Map<Integer, String> addresses() {
        Map<Integer, String> addresses = new HashMap<>();
        if (hasOwnZooKeeper()) {
            addresses.put(ZOOKEEPER_PORT, cluster.quorumConnectString());
        }
        if (recipe.image().is(REDPANDA)) {
            addresses.put(RegistryServers.DEFAULT_PORT, cluster.schemaRegistry().address());
        }
        setup.ports().forEach((name, port) -> addresses.put(port, group.address(setup.protocol(name), id)));
        translated.forEach((port, proxy) -> addresses.put(port, "127.0.0.1:" + proxy.port()));
        return addresses;
    }

    @Override
    public List<String> log() {
        return recipe.image().is(REDPANDA)
                ? List.of("Started Kafka API server listening at 0.0.0.0:9092", "Successfully started Redpanda!")
                : Stream.concat(
                                setup.ports().values().stream()
                                        .map(port -> "INFO Awaiting socket connections on 0.0.0.0:" + port
                                                + ". (kafka.network.DataPlaneAcceptor)"),
                                kafkaLog(id).stream())
                        .toList();
    }

    private static List<String> kafkaLog(int id) {
        return List.of(
                "INFO [BrokerLifecycleManager id=" + id
                        + "] The broker has been unfenced. Transitioning from RECOVERY to RUNNING. (kafka.server.BrokerLifecycleManager)",
                "INFO [BrokerServer id=" + id + "] Transition from STARTING to STARTED (kafka.server.BrokerServer)",
                "INFO Kafka startTimeMs: 0 (org.apache.kafka.common.utils.AppInfoParser)",
                "INFO [KafkaServer id=" + id + "] started (kafka.server.KafkaServer)",
                "INFO [KafkaRaftServer nodeId=" + id + "] Kafka Server started (kafka.server.KafkaRaftServer)");
    }

    @Override
    public void close() {
        translated.values().forEach(TranslatedPort::close);
        group.leave(id);
    }
}

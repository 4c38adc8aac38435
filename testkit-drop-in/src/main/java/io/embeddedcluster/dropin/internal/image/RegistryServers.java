package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.SchemaRegistry;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.internal.engine.NodeControl;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.world.RunningCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A schema registry in the cluster of a Kafka container, instead of a container of Confluent's registry.
 *
 * @param departure lets the later clusters of the Kafka container start without a registry
 */
record RegistryServers(Surroundings.Neighbour kafka, int port, Runnable departure) implements Servers {

    // Reference drop-in#images: `confluentinc/cp-schema-registry` | its [schema
    // registry](schema-registry.md#containers), as a part of the cluster that replaces your Kafka container | You can
    // set the addresses of the brokers, the listener of the registry, and the compatibility level
    static final String IMAGE = "confluentinc/cp-schema-registry";
    // Reference schema-registry#containers: A Redpanda container also gets the testkit's schema registry, on port 8081.
    static final int DEFAULT_PORT = 8081;

    private static final String PREFIX = "SCHEMA_REGISTRY_";
    // Reference schema-registry#containers: `KAFKASTORE_BOOTSTRAP_SERVERS` | the network alias and a port of a running
    // Kafka container
    private static final String BROKERS = PREFIX + "KAFKASTORE_BOOTSTRAP_SERVERS";
    // Reference schema-registry#containers: `LISTENERS` | one listener without TLS
    private static final String LISTENERS = PREFIX + "LISTENERS";

    // Reference drop-in#releases: Confluent's schema registry | from 7.0 on | The testkit's registry behaves the same
    // for all these tags
    // Reference schema-registry#containers: The testkit starts its registry as a node in the cluster that replaces your
    // Kafka container. To inject faults, get this cluster from `DropIn.clusterOf(kafka)`, and call its method
    // `schemaRegistry()`.
    static Servers start(Recipe recipe) {
        Releases.require(
                recipe.image(),
                recipe.image().release().stream().allMatch(tag -> tag >= 700),
                "an image of Confluent Platform 7 or newer");
        recipe.requireCommand("/etc/confluent/docker/run");
        recipe.dropVariables(
                PREFIX + "(HOST_NAME|DEBUG|\\w*OPTS|\\w*LOG4J_\\w+|JMX_\\w+|CUB_\\w+|KAFKASTORE_INIT_TIMEOUT_MS)");
        recipe.tolerateVariables(
                PREFIX
                        + "(KAFKASTORE_(SECURITY_PROTOCOL=PLAINTEXT|TOPIC=_schemas|TOPIC_REPLICATION_FACTOR=.*)|MODE_MUTABILITY=true|ACCESS_CONTROL_\\w+=.*)");
        Map<String, String> config = new TreeMap<>();
        // Reference schema-registry#containers: `SCHEMA_COMPATIBILITY_LEVEL`, `AVRO_COMPATIBILITY_LEVEL` | a
        // compatibility level such as `BACKWARD`
        // Reference schema-registry#containers: `KAFKASTORE_TIMEOUT_MS` | how many milliseconds a request waits for the
        // brokers
        for (String level : List.of("AVRO_COMPATIBILITY_LEVEL", "SCHEMA_COMPATIBILITY_LEVEL")) {
            recipe.takeVariable(PREFIX + level).ifPresent(value -> config.put("schema.compatibility.level", value));
        }
        recipe.takeVariable(PREFIX + "KAFKASTORE_TIMEOUT_MS")
                .ifPresent(value -> config.put("kafkastore.timeout.ms", value));
        int port = recipe.takeVariable(LISTENERS).map(RegistryServers::portOf).orElse(DEFAULT_PORT);
        Optional<String> brokers = recipe.takeVariable(BROKERS);
        // Reference schema-registry#containers: `testkit-drop-in` refuses a registry container that requires a login,
        // and a second registry for the same cluster.
        recipe.requireAllTaken();
        Surroundings.Neighbour kafka = kafkaAt(brokers.orElse(""), recipe.surroundings());
        return new RegistryServers(
                kafka, port, kafka.change(servers -> ((KafkaServers) servers).startRegistry(config)));
    }

    private static int portOf(String listeners) {
        if (!listeners.matches("http://[^,]*:\\d{1,5}/?")) {
            throw new RefusedPartException(
                    LISTENERS + ": " + listeners + " (expected: one listener without TLS)", List.of(LISTENERS));
        }
        return HostPort.portOf(listeners.replaceFirst("/$", ""));
    }

    private static Surroundings.Neighbour kafkaAt(String brokers, Surroundings surroundings) {
        for (String broker : brokers.split(",", -1)) {
            Optional<Surroundings.Neighbour> found =
                    surroundings.moveInWith(broker.strip().replaceFirst("^PLAINTEXT://", ""));
            if (found.filter(neighbour -> neighbour.servers() instanceof KafkaServers)
                    .isPresent()) {
                return found.get();
            }
        }
        throw new IllegalArgumentException(
                BROKERS + ": " + brokers + " (expected: the network alias and a port of a running container of Kafka)");
    }

    static boolean isRegistry(NodeControl node) {
        return node.name().startsWith("registry-");
    }

    private SchemaRegistry registry() {
        return ((Cluster) cluster().orElseThrow()).schemaRegistry();
    }

    @Override
    public String description() {
        return "a schema registry in the cluster of its Kafka";
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return kafka.servers().cluster();
    }

    @Override
    public List<NodeControl> nodes() {
        return Servers.super.nodes().stream()
                .filter(RegistryServers::isRegistry)
                .toList();
    }

    @Override
    public Map<Integer, String> addresses() {
        return Map.of(port, registry().address());
    }

    @Override
    public List<String> log() {
        return List.of(
                "INFO Server started, listening for requests... (io.confluent.kafka.schemaregistry.rest.SchemaRegistryMain)");
    }

    @Override
    public boolean hasSharedConnections(int number) {
        return number == port;
    }

    @Override
    public void restart() {
        if (!registry().isRunning()) {
            registry().start();
        }
    }

    // Reference schema-registry#containers: If a test removes the Kafka container, its registry stops too.
    /** The cluster belongs to the container of Kafka. */
    @Override
    public void close() {
        departure.run();
    }
}

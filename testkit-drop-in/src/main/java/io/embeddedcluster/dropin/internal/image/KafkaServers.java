package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.dropin.internal.served.KafkaSetup;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.host.live.HostPort;
import io.embeddedcluster.internal.host.live.TranslatedPort;
import io.embeddedcluster.internal.kafka.config.KafkaRelease;
import io.embeddedcluster.internal.listener.AdvertisedAddresses;
import io.embeddedcluster.internal.listener.AdvertisedConnection;
import io.embeddedcluster.world.RunningCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Brokers instead of a container of Kafka or of Redpanda. */
final class KafkaServers implements Servers {
    static final String REDPANDA = "(redpandadata|vectorized)/redpanda";

    /** The releases that the brokers can look like, as {@link ImageName#release} has them. */
    private static final NavigableSet<Integer> RELEASES = KafkaRelease.names().stream()
            .map(name -> name.split("\\.", 2))
            .map(parts -> 100 * Integer.parseInt(parts[0]) + Integer.parseInt(parts[1]))
            .collect(Collectors.toCollection(TreeSet::new));

    /** Confluent Platform 7.6 has Kafka 3.6. */
    private static final int CONFLUENT_LEAD = 400;

    /** Quarkus's Dev Services start Redpanda with this script. */
    private static final String REDPANDA_SCRIPT = "/var/lib/redpanda/redpanda.sh";

    /** The words of a start of Redpanda that only place it, or that switch on what a Kafka broker does anyway. */
    private static final Pattern REDPANDA_START = Pattern.compile("#!\\S+|\\S*rpk redpanda start|--overprovisioned"
            + "|--(check|node-id|smp|mode|(reserve-)?memory|(advertise-)?kafka-addr)[ =]\\S+"
            + "|--set redpanda\\.(auto_create_topics_enabled|enable_idempotence|enable_transactions)=true");

    private static final int ZOOKEEPER_PORT = 2181;

    /** The container of the broker, by the address of its ZooKeeper container. An exploration starts further brokers for the same container. */
    private static final Map<String, Surroundings> ENSEMBLES = new ConcurrentHashMap<>();

    private final Recipe recipe;
    private final Optional<String> claimedEnsemble;
    private final KafkaSetup setup;
    private final Cluster cluster;
    private final Map<Integer, TranslatedPort> translated = new HashMap<>();

    private KafkaServers(Recipe recipe, KafkaSetup setup, Cluster cluster, Optional<String> claimedEnsemble) {
        this.claimedEnsemble = claimedEnsemble;
        this.recipe = recipe;
        this.setup = setup;
        this.cluster = cluster;
    }

    static Servers start(Recipe recipe) {
        KafkaSetup setup = new KafkaSetup(configs(recipe));
        recipe.requireAllTaken();
        // A proxy in the network can stand for only one broker.
        ClusterBuilder builder = setup.builder(1, recipe.surroundings().hasNetwork() ? 1 : Settings.brokersForOne())
                .kafkaVersion(release(recipe.image()))
                .firstBrokerId(Integer.parseInt(
                        setup.configs().getOrDefault("node.id", setup.configs().getOrDefault("broker.id", "1"))));
        Optional<String> ensemble = Optional.ofNullable(setup.configs().get("zookeeper.connect"))
                .filter(address -> !address.startsWith("localhost:"))
                .map(recipe.surroundings()::locate);
        Optional<Surroundings> earlier = ensemble.map(address -> ENSEMBLES.putIfAbsent(address, recipe.surroundings()));
        Optional<String> claimed = ensemble.filter(any -> earlier.isEmpty());
        try {
            if (setup.configs().getOrDefault("controller.quorum.voters", "").contains(",")
                    || earlier.filter(container -> !container.equals(recipe.surroundings()))
                            .isPresent()) {
                throw new IllegalArgumentException(
                        "a Kafka cluster of several containers (expected: one container; the setting embeddedcluster.brokers gives it more brokers)");
            }
            ensemble.ifPresent(builder::quorumConnectString);
            KafkaServers servers = new KafkaServers(recipe, setup, builder.start(), claimed);
            servers.advertise(setup.configs().getOrDefault("advertised.listeners", ""));
            return servers;
        } catch (RuntimeException failure) {
            claimed.ifPresent(ENSEMBLES::remove);
            throw failure;
        }
    }

    private static Map<String, String> configs(Recipe recipe) {
        Map<String, String> configs = new HashMap<>(Map.of("listeners", "PLAINTEXT://:9092"));
        if (recipe.image().is(REDPANDA)) {
            recipe.requireCommand(
                    "/entrypoint-tc.sh redpanda start( --(mode|smp|memory)=\\S+)*|sh -c while .*; " + REDPANDA_SCRIPT);
            boolean unusedHasEntrypoint = recipe.dropFiles("/entrypoint-tc.sh");
            configs.put("group.initial.rebalance.delay.ms", "0");
            return configs;
        }
        recipe.requireCommand("sh -c while \\[ ! -f \\S*/testcontainers_start.sh ].*");
        recipe.dropVariables(
                "CLUSTER_ID|ALLOW_PLAINTEXT_LISTENER|KAFKA_(\\w*OPTS|\\w*LOG4J_\\w+|JMX_\\w+|KRAFT_CLUSTER_ID|ENABLE_KRAFT|CONFLUENT_SUPPORT_METRICS_ENABLE)");
        for (String prefix : List.of("KAFKA_CFG_", "KAFKA_")) {
            recipe.takeVariables(prefix)
                    .forEach((name, value) -> configs.put(
                            name.toLowerCase(Locale.ROOT)
                                    .replace("___", "-")
                                    .replace('_', '.')
                                    .replace("..", "_"),
                            value));
        }
        return configs;
    }

    /** {@return the newest release that is not newer than the image, or else the oldest release} */
    private static String release(ImageName image) {
        int wanted = image.release()
                .filter(any -> !image.is(REDPANDA))
                .map(release -> image.is("confluentinc/.*") ? release - CONFLUENT_LEAD : release)
                .orElse(RELEASES.last());
        int release = Objects.requireNonNullElse(RELEASES.floor(wanted), RELEASES.first());
        return release / 100 + "." + release % 100;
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
                AdvertisedAddresses addresses = new AdvertisedAddresses(
                        "127.0.0.1", Map.of(cluster.brokers().get(0).id(), advertised));
                translated.computeIfAbsent(
                        port,
                        same -> new TranslatedPort(
                                cluster.brokers().get(0).address(), () -> new AdvertisedConnection(addresses)));
            }
        });
    }

    /** Testcontainers copies the script that starts the broker when it knows the published ports. */
    @Override
    public void receive(String path, String text) {
        if (path.endsWith("/testcontainers_start.sh")) {
            text.lines()
                    .filter(line -> line.startsWith("export KAFKA_ADVERTISED_LISTENERS="))
                    .forEach(this::advertise);
        } else if (path.equals(REDPANDA_SCRIPT)) {
            String unknown = REDPANDA_START.matcher(text).replaceAll("").strip();
            if (!unknown.isEmpty()) {
                throw new IllegalArgumentException(
                        unknown + " in " + path + " (expected: only options that place the broker)");
            }
        } else if (!path.startsWith("/etc/redpanda/")) {
            Servers.super.receive(path, text);
        } else if (Pattern.compile("authentication_method: sasl|enable_authorization: true")
                .matcher(text)
                .find()) {
            throw new IllegalArgumentException("SASL or authorization in " + path + " (expected: no login)");
        }
    }

    @Override
    public String description() {
        int count = cluster.brokers().size();
        return "Kafka " + release(recipe.image()) + (count == 1 ? "" : " with " + count + " brokers")
                + (recipe.image().is(REDPANDA) ? ", which is not Redpanda" : "");
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.of(cluster);
    }

    @Override
    public Map<Integer, String> addresses() {
        Map<Integer, String> addresses = new HashMap<>();
        if (setup.configs().getOrDefault("zookeeper.connect", "").startsWith("localhost:")) {
            addresses.put(ZOOKEEPER_PORT, cluster.quorumConnectString());
        }
        setup.ports()
                .values()
                .forEach(port -> addresses.put(port, cluster.brokers().get(0).address()));
        translated.forEach((port, proxy) -> addresses.put(port, "127.0.0.1:" + proxy.port()));
        return addresses;
    }

    @Override
    public List<String> log() {
        return recipe.image().is(REDPANDA)
                ? List.of("Started Kafka API server listening at 0.0.0.0:9092", "Successfully started Redpanda!")
                : List.of(
                        "Transitioning from RECOVERY to RUNNING",
                        "[KafkaServer id=" + cluster.brokers().get(0).id() + "] started",
                        "Kafka Server started");
    }

    @Override
    public void close() {
        translated.values().forEach(TranslatedPort::close);
        Servers.super.close();
        claimedEnsemble.ifPresent(ENSEMBLES::remove);
    }
}

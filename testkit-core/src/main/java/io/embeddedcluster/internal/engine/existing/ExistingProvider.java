package io.embeddedcluster.internal.engine.existing;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.config.PropertiesFile;
import io.embeddedcluster.internal.config.ShownConfigs;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.EngineProvider;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Connects to a cluster that runs already. Made by {@link java.util.ServiceLoader}. */
public final class ExistingProvider implements EngineProvider {

    static final String NAME = "existing";

    static final Set<Capability> CAPABILITIES = Set.of(
            EngineCapability.METADATA,
            EngineCapability.CREATE_TOPIC,
            EngineCapability.COMMITTED_RECORDS,
            EngineCapability.GROUPS,
            EngineCapability.TRANSACTIONS);

    // Reference kafka#the-engine-existing: Set the system property `embeddedcluster.bootstrap.servers` to the address
    // of the cluster, or `embeddedcluster.client.properties` to the path of a file of client properties.
    private static final String SERVERS = "embeddedcluster.bootstrap.servers";
    private static final String CLIENT_PROPERTIES = "embeddedcluster.client.properties";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<Capability> capabilities() {
        return CAPABILITIES;
    }

    @Override
    public Set<String> settingNames() {
        return Set.of(SERVERS, CLIENT_PROPERTIES);
    }

    @Override
    public KafkaEngine start(ClusterPlan plan, Map<String, String> settings) {
        requireNoConfigs(plan);
        Map<String, String> client = clientSettings(settings.get(CLIENT_PROPERTIES));
        String servers = settings.getOrDefault(SERVERS, client.getOrDefault("bootstrap.servers", ""));
        if (servers.isBlank()) {
            throw new IllegalArgumentException("engine " + NAME + ": " + SERVERS
                    + " is not set (expected: the addresses of the cluster, as host:port with commas between them)");
        }
        client.put("bootstrap.servers", servers);
        return ExistingEngine.connect(plan, client);
    }

    // Reference kafka#the-engine-existing: The engine does not support faults, restarts, `cluster.check()`, broker
    // configs, or the attributes `zones` and `name` of `@EmbeddedCluster`.
    private static void requireNoConfigs(ClusterPlan plan) {
        if (plan.zones() > 0) {
            throw new IllegalArgumentException("zones: " + plan.zones() + " (expected: none, because engine " + NAME
                    + " does not configure the servers)");
        }
        if (!plan.name().isEmpty()) {
            throw new IllegalArgumentException(
                    "name: " + plan.name() + " (expected: no name, because engine " + NAME + " has only one cluster)");
        }
        if (!plan.brokerConfig().isEmpty() || !plan.quorumConfig().isEmpty()) {
            throw new IllegalArgumentException(
                    "brokerConfig: " + ShownConfigs.all(plan.brokerConfig()) + ", quorumConfig: "
                            + ShownConfigs.all(plan.quorumConfig()) + " (expected: none of them, because engine " + NAME
                            + " does not configure the servers)");
        }
    }

    private static Map<String, String> clientSettings(@Nullable String file) {
        if (file == null) {
            return new TreeMap<>();
        }
        try {
            return new TreeMap<>(PropertiesFile.parse(file, Files.readAllBytes(Path.of(file)), name -> true));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    CLIENT_PROPERTIES + ": cannot read " + file
                            + " (expected: a file with the settings of a Kafka client)",
                    e);
        }
    }
}

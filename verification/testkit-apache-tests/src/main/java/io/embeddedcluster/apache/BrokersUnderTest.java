package io.embeddedcluster.apache;

import io.embeddedcluster.Broker;
import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.effect.NothingComparedException;
import io.embeddedcluster.world.ClusterStateException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import kafka.server.KafkaConfig;
import org.apache.kafka.server.common.Feature;
import org.jspecify.annotations.Nullable;

/** Embedded brokers with the configs that a test of Apache Kafka asks for. */
public final class BrokersUnderTest implements AutoCloseable {

    private static final String PLUGIN = "metric.reporters";

    /** Configs of memory, of KRaft and of logins between brokers, which tests about something else set too. */
    private static final Set<String> WITHOUT_EFFECT = Set.of(
            "broker.heartbeat.interval.ms",
            "broker.session.timeout.ms",
            "group.coordinator.append.linger.ms",
            "log.cleaner.dedupe.buffer.size",
            "sasl.mechanism.inter.broker.protocol");

    private static final Set<String> KNOWN_TO_REAL_BROKERS =
            KafkaConfig.configDef().names();

    private final Cluster cluster;
    private final @Nullable MetricsPlugin plugin;

    /**
     * Starts brokers whose ids begin at 0, as in Kafka's own tests.
     *
     * @param builder has the users, if the test needs some
     * @param configs of all brokers
     * @param configsById of single brokers, which have priority, and of controllers, which have higher ids
     */
    public BrokersUnderTest(
            ClusterBuilder builder, int count, Map<?, ?> configs, Map<Integer, Map<String, String>> configsById) {
        builder.brokers(count).firstBrokerId(0);
        configs.forEach((name, value) -> set(builder, "", name, value));
        configsById.forEach((id, own) -> {
            String prefix = id < count ? "broker-" + id + "." : ""; // each embedded broker can be the controller
            own.forEach((name, value) -> set(builder, prefix, name, value));
        });
        Object pluginClass = configs.get(PLUGIN);
        if (pluginClass != null) {
            builder.brokerConfig("client.telemetry.enable", "true");
        }
        cluster = builder.start();
        plugin = pluginClass == null ? null : new MetricsPlugin(cluster, pluginClass.toString());
    }

    private static void set(ClusterBuilder builder, String prefix, Object name, Object value) {
        // A real broker ignores a name that it does not know.
        if (!name.equals(PLUGIN) && !WITHOUT_EFFECT.contains(name) && isKnown(name)) {
            builder.brokerConfig(prefix + name, value.toString());
        }
    }

    private static boolean isKnown(Object name) {
        return KNOWN_TO_REAL_BROKERS.contains(name)
                || Arrays.stream(Feature.FEATURES)
                        .anyMatch(feature -> feature.featureName().equals(name));
    }

    public Cluster cluster() {
        return cluster;
    }

    /** Ends the brokers. Throws an exception if they broke a promise to a client. */
    @Override
    public void close() {
        if (plugin != null) {
            plugin.close();
        }
        try (cluster) {
            cluster.brokers().stream().filter(broker -> !broker.isRunning()).forEach(Broker::start);
            cluster.await().until("all partitions have leaders, so that the logs can be checked", this::isChecked);
        }
    }

    private boolean isChecked() {
        CheckResult result;
        try {
            result = cluster.check();
        } catch (NothingComparedException idle) {
            return true; // some tests write no record
        } catch (ClusterStateException e) {
            return false; // says that a leader is missing
        }
        if (!result.isValid()) {
            throw new AssertionError(result.toString());
        }
        return true;
    }
}

package io.embeddedcluster.rabbitmq.junit;

import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.internal.junit.InjectionPoint;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.RabbitClusterBuilder;
import io.embeddedcluster.rabbitmq.internal.engine.EngineChoice;
import io.embeddedcluster.world.Lifetime;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Describes RabbitMQ to the part of the extension that all systems share. */
final class RabbitSystem implements ClusterSystem<EmbeddedRabbit, RabbitCluster> {

    private static final int MOST_REFUSALS = 3;
    private static final ConfigurationParameters PARAMETERS = new ConfigurationParameters(
            "embeddedrabbit", () -> Set.of(HistorySetting.NAME, EngineChoice.ENGINE, EngineChoice.SERVER));

    /** The cluster that an annotation asks for. Tests with an equal spec can share it. */
    private record Spec(EmbeddedRabbit annotation, long seed, boolean hasHistory, Map<String, String> settings)
            implements ClusterSpec<RabbitCluster> {

        @Override
        public RabbitCluster start() {
            try {
                RabbitClusterBuilder builder = Builders.withDefaultSettings(
                        RabbitCluster.builder()
                                .nodes(annotation.nodes())
                                .seed(seed)
                                .history(hasHistory)
                                .tls(annotation.tls())
                                .skipUnsupported(annotation.skipUnsupported()),
                        settings);
                if (!annotation.rabbitVersion().isEmpty()) {
                    builder.rabbitVersion(annotation.rabbitVersion());
                }
                Stream.of(annotation.plugins()).forEach(builder::plugin);
                if (!annotation.engine().isEmpty()) {
                    builder.engine(annotation.engine());
                }
                if (!annotation.definitions().isEmpty()) {
                    builder.definitions(annotation.definitions());
                }
                if (!annotation.configFile().isEmpty()) {
                    builder.configFile(annotation.configFile());
                }
                KeyValues.parse("config", annotation.config()).forEach(builder::config);
                for (RabbitQueue queue : annotation.queues()) {
                    builder.queue(queue.name(), queue.type(), KeyValues.parse("arguments", queue.arguments()));
                }
                return builder.start();
            } catch (IllegalArgumentException e) {
                throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    @Override
    public Class<EmbeddedRabbit> annotation() {
        return EmbeddedRabbit.class;
    }

    @Override
    public Lifetime lifetime(EmbeddedRabbit annotation) {
        return annotation.lifetime();
    }

    @Override
    public ClusterSpec<RabbitCluster> spec(EmbeddedRabbit annotation, ClusterDefaults defaults) {
        return new Spec(
                annotation,
                annotation.seed() != 0 ? annotation.seed() : defaults.seed(),
                HistorySetting.isOn(defaults.settings()) || annotation.history(),
                defaults.settings());
    }

    @Override
    public Class<?> handleType() {
        return RabbitCluster.class;
    }

    @Override
    public ConfigurationParameters parameters() {
        return PARAMETERS;
    }

    /** The report shows only the end of the journal, but a refused client often explains the whole failure. */
    @Override
    public String details(RabbitCluster rabbit) {
        Stream<String> refusals = rabbit.journal().entries().stream()
                .filter(entry -> entry.kind().equals("protocol-refused"))
                .map(entry ->
                        "A node has refused a connection: " + entry.detail().replaceFirst("^peer=.*? reason=", ""))
                .distinct()
                .limit(MOST_REFUSALS);
        return Stream.concat(rabbit.warnings().stream(), refusals).collect(Collectors.joining("\n"));
    }

    @Override
    public Set<String> injectedTypes() {
        return Set.of(
                RabbitCluster.class.getName(),
                "com.rabbitmq.client.ConnectionFactory",
                "com.rabbitmq.client.Connection",
                "com.rabbitmq.client.Channel");
    }

    @Override
    public InjectedResource provide(RabbitCluster rabbit, InjectionPoint place) {
        return place.type() == RabbitCluster.class
                ? InjectedResource.lasting(rabbit)
                : AmqpClients.provide(rabbit, place.type());
    }
}

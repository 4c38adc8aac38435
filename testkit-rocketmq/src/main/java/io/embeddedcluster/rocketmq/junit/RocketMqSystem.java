package io.embeddedcluster.rocketmq.junit;

import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.internal.junit.InjectionPoint;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.rocketmq.RocketMqCluster;
import io.embeddedcluster.rocketmq.RocketMqClusterBuilder;
import io.embeddedcluster.world.Lifetime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Describes RocketMQ to the part of the extension that all systems share. */
final class RocketMqSystem implements ClusterSystem<EmbeddedRocketMq, RocketMqCluster> {

    private static final ConfigurationParameters PARAMETERS =
            new ConfigurationParameters("embeddedrocketmq", () -> Set.of(HistorySetting.NAME));
    private static final String CLIENT = "org.apache.rocketmq.client.";

    /** The cluster that an annotation asks for. Tests with an equal spec can share it. */
    private record Spec(EmbeddedRocketMq annotation, long seed, boolean hasHistory)
            implements ClusterSpec<RocketMqCluster> {

        @Override
        public RocketMqCluster start() {
            try {
                RocketMqClusterBuilder builder = RocketMqCluster.builder()
                        .nameServers(annotation.nameServers())
                        .groups(annotation.groups())
                        .replicasPerGroup(annotation.replicasPerGroup())
                        .seed(seed)
                        .history(hasHistory);
                List.of(annotation.topics()).forEach(builder::topic);
                KeyValues.parse("config", annotation.config()).forEach(builder::config);
                return builder.start();
            } catch (IllegalArgumentException e) {
                throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    @Override
    public Class<EmbeddedRocketMq> annotation() {
        return EmbeddedRocketMq.class;
    }

    @Override
    public Lifetime lifetime(EmbeddedRocketMq annotation) {
        return annotation.lifetime();
    }

    @Override
    public ClusterSpec<RocketMqCluster> spec(EmbeddedRocketMq annotation, ClusterDefaults defaults) {
        return new Spec(
                annotation,
                annotation.seed() != 0 ? annotation.seed() : defaults.seed(),
                HistorySetting.isOn(defaults.settings()) || annotation.history());
    }

    @Override
    public Class<?> handleType() {
        return RocketMqCluster.class;
    }

    @Override
    public ConfigurationParameters parameters() {
        return PARAMETERS;
    }

    @Override
    public Set<String> injectedTypes() {
        return Set.of(
                RocketMqCluster.class.getName(),
                CLIENT + "producer.DefaultMQProducer",
                CLIENT + "producer.TransactionMQProducer",
                CLIENT + "consumer.DefaultMQPushConsumer",
                CLIENT + "consumer.DefaultLitePullConsumer");
    }

    @Override
    public InjectedResource provide(RocketMqCluster rocket, InjectionPoint place) {
        return place.type() == RocketMqCluster.class
                ? InjectedResource.lasting(rocket)
                : InjectedClients.provide(rocket, place.type());
    }
}

package io.embeddedcluster.jms.junit;

import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.InjectedResource;
import io.embeddedcluster.internal.junit.InjectionPoint;
import io.embeddedcluster.internal.junit.KeyValues;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.jms.JmsCluster;
import io.embeddedcluster.jms.JmsClusterBuilder;
import io.embeddedcluster.jms.internal.library.Library;
import io.embeddedcluster.world.Lifetime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Describes the JMS brokers to the part of the extension that all systems share. */
final class JmsSystem implements ClusterSystem<EmbeddedJms, JmsCluster> {

    private static final ConfigurationParameters PARAMETERS = new ConfigurationParameters(
            "embeddedjms",
            () -> Set.of(HistorySetting.NAME, Library.ARTEMIS.homeSetting(), Library.CLASSIC.homeSetting()));

    /** The cluster that an annotation asks for. Tests with an equal spec can share it. */
    private record Spec(EmbeddedJms annotation, long seed, boolean hasHistory, Map<String, String> settings)
            implements ClusterSpec<JmsCluster> {

        @Override
        public JmsCluster start() {
            try {
                JmsClusterBuilder builder = Builders.withDefaultSettings(
                        JmsCluster.builder()
                                .broker(annotation.broker())
                                .nodes(annotation.nodes())
                                .seed(seed)
                                .history(hasHistory),
                        settings);
                List.of(annotation.queues()).forEach(builder::queue);
                List.of(annotation.topics()).forEach(builder::topic);
                KeyValues.parse("config", annotation.config()).forEach(builder::config);
                return builder.start();
            } catch (IllegalArgumentException e) {
                throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    @Override
    public Class<EmbeddedJms> annotation() {
        return EmbeddedJms.class;
    }

    @Override
    public Lifetime lifetime(EmbeddedJms annotation) {
        return annotation.lifetime();
    }

    @Override
    public ClusterSpec<JmsCluster> spec(EmbeddedJms annotation, ClusterDefaults defaults) {
        return new Spec(
                annotation,
                annotation.seed() != 0 ? annotation.seed() : defaults.seed(),
                HistorySetting.isOn(defaults.settings()) || annotation.history(),
                defaults.settings());
    }

    @Override
    public Class<?> handleType() {
        return JmsCluster.class;
    }

    @Override
    public ConfigurationParameters parameters() {
        return PARAMETERS;
    }

    @Override
    public Set<String> injectedTypes() {
        return Set.of(JmsCluster.class.getName(), "jakarta.jms.ConnectionFactory", "javax.jms.ConnectionFactory");
    }

    @Override
    public InjectedResource provide(JmsCluster jms, InjectionPoint place) {
        return place.type() == JmsCluster.class
                ? InjectedResource.lasting(jms)
                : InjectedFactory.provide(jms, place.type());
    }
}

package io.embeddedcluster.zeromq.junit;

import io.embeddedcluster.internal.history.HistorySetting;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterSystem;
import io.embeddedcluster.internal.junit.ConfigurationParameters;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.zeromq.ZeroMq;
import io.embeddedcluster.zeromq.ZeroMqLink;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Describes a link between ZeroMQ sockets to the part of the extension that all systems share. */
final class ZeroMqSystem implements ClusterSystem<EmbeddedZeroMq, ZeroMqLink> {
    private static final ConfigurationParameters PARAMETERS =
            new ConfigurationParameters("embeddedzeromq", () -> Set.of(HistorySetting.NAME));

    private record Spec(EmbeddedZeroMq annotation, long seed, boolean hasHistory) implements ClusterSpec<ZeroMqLink> {
        @Override
        public ZeroMqLink start() {
            try {
                ZeroMqLink link = ZeroMq.start(annotation.name(), annotation.boundEndpoint(), 0, seed);
                if (hasHistory) {
                    link.history().start();
                }
                return link;
            } catch (IllegalArgumentException e) {
                throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    @Override
    public Class<EmbeddedZeroMq> annotation() {
        return EmbeddedZeroMq.class;
    }

    @Override
    public Lifetime lifetime(EmbeddedZeroMq annotation) {
        if (annotation.lifetime() == Lifetime.SHARED) {
            throw new ExtensionConfigurationException(
                    "lifetime: SHARED, but only one socket can bind the endpoint of a link (expected: METHOD or CLASS)");
        }
        return annotation.lifetime();
    }

    @Override
    public ClusterSpec<ZeroMqLink> spec(EmbeddedZeroMq annotation, ClusterDefaults defaults) {
        return new Spec(
                annotation,
                annotation.seed() != 0 ? annotation.seed() : defaults.seed(),
                HistorySetting.isOn(defaults.settings()) || annotation.history());
    }

    @Override
    public Class<?> handleType() {
        return ZeroMqLink.class;
    }

    @Override
    public ConfigurationParameters parameters() {
        return PARAMETERS;
    }
}

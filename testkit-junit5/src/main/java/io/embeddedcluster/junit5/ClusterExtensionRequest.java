package io.embeddedcluster.junit5;

import io.embeddedcluster.Cluster;
import io.embeddedcluster.ClusterBuilder;
import io.embeddedcluster.internal.engine.Builders;
import io.embeddedcluster.internal.junit.ClusterDefaults;
import io.embeddedcluster.internal.junit.ClusterRequest;
import io.embeddedcluster.internal.junit.cluster.ClusterSpec;
import io.embeddedcluster.internal.junit.cluster.StoredCluster;
import io.embeddedcluster.world.Lifetime;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The cluster that a {@link ClusterExtension} in a field of a test class describes. */
record ClusterExtensionRequest(
        ClusterExtension extension, ClusterBuilder builder, Class<?> testClass, Lifetime lifetime)
        implements ClusterRequest<Cluster> {

    /** The builder validates its values when it starts the cluster. */
    @Override
    public void check(ClusterDefaults defaults) {}

    @Override
    public boolean hasFixedPorts() {
        return Builders.hasFixedPorts(builder);
    }

    @Override
    public Optional<ClusterSpec<Cluster>> shared(ClusterDefaults defaults) {
        return Optional.empty();
    }

    @Override
    public StoredCluster<Cluster> start(ClusterDefaults defaults) {
        Builders.setDefaultSeed(builder, defaults.seed());
        try {
            return StoredCluster.of(
                    Builders.withDefaultSettings(builder, defaults.settings()).start());
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(this + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return "the ClusterExtension of " + testClass;
    }
}

package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/** Adds a schema registry to a cluster. The module {@code testkit-schema-registry} has the only implementation, which {@link ServiceLoader} makes. */
public interface RegistryProvider {

    /**
     * Returns the provider on the class path.
     *
     * @throws IllegalArgumentException if the class path lacks the module
     */
    static RegistryProvider find() {
        return onClassPath()
                .orElseThrow(
                        () -> new IllegalArgumentException(
                                "schemaRegistry: true (expected: the test dependency io.embeddedcluster:testkit-schema-registry, or the program testkit-all)"));
    }

    /** {@return the provider; empty if the class path lacks the module} */
    static Optional<RegistryProvider> onClassPath() {
        return ServiceLoader.load(RegistryProvider.class, RegistryProvider.class.getClassLoader())
                .findFirst();
    }

    /** Throws an {@link IllegalArgumentException} if a config is unknown or not allowed. */
    void requireValid(Map<String, String> config);

    /** {@return the topic of a registry on so many brokers} */
    ClusterPlan.Topic topic(int brokerCount);

    /**
     * Adds the node, which is down until its control starts it.
     *
     * @param cluster the name of the cluster; empty if it has no name
     * @param brokerIds of the present brokers; any thread may ask
     */
    Registry add(LiveNodes live, String cluster, Map<String, String> config, Supplier<List<Integer>> brokerIds);
}

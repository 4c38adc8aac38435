package io.embeddedcluster.registry.internal.engine;

import io.embeddedcluster.internal.engine.embedded.RegistryProvider;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.Registry;
import io.embeddedcluster.internal.engine.live.LiveNodes;
import io.embeddedcluster.registry.internal.node.RegistryConfig;
import io.embeddedcluster.registry.internal.topic.SchemaTopic;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Adds our registry to a cluster. Made by {@link java.util.ServiceLoader}. */
public final class EmbeddedRegistryProvider implements RegistryProvider {

    @Override
    public void requireValid(Map<String, String> config) {
        RegistryConfig unusedConfig = RegistryConfig.of(config);
    }

    @Override
    public ClusterPlan.Topic topic(int brokerCount) {
        return SchemaTopic.plan(brokerCount);
    }

    @Override
    public Registry add(LiveNodes live, String cluster, Map<String, String> config, Supplier<List<Integer>> brokerIds) {
        return new EmbeddedRegistry(live, cluster, RegistryConfig.of(config), brokerIds);
    }
}

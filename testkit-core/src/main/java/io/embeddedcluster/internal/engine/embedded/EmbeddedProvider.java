package io.embeddedcluster.internal.engine.embedded;

import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.EngineProvider;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.util.Map;
import java.util.Set;

/** Starts clusters of our own servers. Made by {@link java.util.ServiceLoader}. */
public final class EmbeddedProvider implements EngineProvider {

    @Override
    public String name() {
        return Engines.EMBEDDED;
    }

    @Override
    public Set<Capability> capabilities() {
        return EmbeddedEngine.CAPABILITIES;
    }

    @Override
    public KafkaEngine start(ClusterPlan plan, Map<String, String> settings) {
        return new EmbeddedEngine(EmbeddedNodes.start(plan), plan.name());
    }
}

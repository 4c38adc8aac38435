package io.embeddedcluster.internal.engine.real;

import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.kafka.ClusterPlan;
import io.embeddedcluster.internal.engine.kafka.EngineProvider;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Starts clusters of real Kafka servers in child processes. Made by {@link java.util.ServiceLoader}. */
public final class RealKafkaProvider implements EngineProvider {

    private static final String NAME = "kafka";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<Capability> capabilities() {
        return RealKafkaEngine.capabilitiesOnThisMachine();
    }

    @Override
    public Set<String> settingNames() {
        return Set.of(KafkaJars.HOME);
    }

    @Override
    public KafkaEngine start(ClusterPlan plan, Map<String, String> settings) {
        return RealKafkaEngine.start(
                NAME, plan, () -> KafkaJars.find(Optional.ofNullable(settings.get(KafkaJars.HOME))));
    }
}

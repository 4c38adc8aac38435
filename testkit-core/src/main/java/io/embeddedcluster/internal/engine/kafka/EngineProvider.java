package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.internal.engine.Capability;
import java.util.Map;
import java.util.Set;

/** Starts clusters on one engine. {@link java.util.ServiceLoader} finds the providers, and {@link Engines} selects one by its name. */
public interface EngineProvider {

    /** {@return the engine's name, as in {@code embedded}} */
    String name();

    /**
     * Returns the capabilities of this engine, so that a test can be skipped before a cluster starts. On some machines, a running engine may
     * have fewer of them, but never more.
     */
    Set<Capability> capabilities();

    /**
     * Returns the names of the settings that this engine reads, as in {@code embeddedcluster.kafka.home}. Users set them as system
     * properties, as environment variables or as JUnit's configuration parameters.
     */
    default Set<String> settingNames() {
        return Set.of();
    }

    /**
     * Starts a cluster, and returns when it is ready for clients.
     *
     * @param settings the values of the {@link #settingNames()} that are set; immutable
     * @throws IllegalArgumentException if a setting or a config of the plan is unknown or not allowed; in this case, nothing has been
     *     started
     * @throws IllegalStateException if the cluster was not ready in time
     * @throws UnsupportedOperationException if this engine cannot do what the plan requires
     */
    KafkaEngine start(ClusterPlan plan, Map<String, String> settings);
}

package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.EngineCapability;
import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.config.SimilarNames;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.EngineException;
import io.embeddedcluster.internal.history.HistorySetting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the available engines, and their settings. A setting that is not in the map of the caller comes from {@link JvmSettings}.
 * Threading: any thread.
 */
public final class Engines {

    /** The engine that runs our own servers in this JVM. */
    public static final String EMBEDDED = "embedded";

    /** The setting that names the engine of a whole run. */
    public static final String ENGINE = "embeddedcluster.engine";

    private Engines() {}

    /** {@return the name of the engine for clusters that do not name one} */
    public static String defaultName(Map<String, String> settings) {
        return JvmSettings.value(ENGINE, settings).orElse(EMBEDDED);
    }

    /**
     * Returns whether all clusters of a run record their history.
     *
     * @throws IllegalArgumentException if the setting is neither true nor false
     */
    public static boolean asksForHistory(Map<String, String> settings) {
        return HistorySetting.isOn(settings);
    }

    /** {@return the names of all settings that select an engine or belong to one} */
    public static Set<String> settingNames() {
        return settingNames(providers());
    }

    private static Set<String> settingNames(List<EngineProvider> providers) {
        Set<String> names = new TreeSet<>(Set.of(ENGINE, HistorySetting.NAME));
        providers.forEach(provider -> names.addAll(provider.settingNames()));
        return names;
    }

    /**
     * Returns the capabilities of the engine with this name, without a start.
     *
     * @throws IllegalArgumentException if there is no such engine
     */
    public static Set<Capability> capabilities(String name) {
        return provider(name, providers()).capabilities();
    }

    /**
     * Starts a cluster on the engine with this name.
     *
     * @throws IllegalArgumentException if a setting of the plan is not allowed, if there is no such engine or setting, or as for
     *     {@link EngineProvider#start}; in these cases, nothing has been started
     * @throws EngineException if the cluster does not start, or if the search for engines fails
     */
    public static KafkaEngine start(String name, ClusterPlan plan, Map<String, String> settings) {
        SettingNames.check();
        plan.requireValid();
        if (!plan.kafkaVersion().isEmpty() && !name.equals(EMBEDDED)) {
            throw new IllegalArgumentException("kafkaVersion: " + plan.kafkaVersion()
                    + " (expected: none, because the servers of engine " + name + " have a version of their own)");
        }
        if (plan.registry().isWanted() && !name.equals(EMBEDDED)) {
            throw new IllegalArgumentException(
                    "schemaRegistry: true on engine " + name + " (expected: the engine " + EMBEDDED + ")");
        }
        List<EngineProvider> providers = providers();
        requireKnown(settings.keySet(), settingNames(providers));
        EngineProvider provider = provider(name, providers);
        for (EngineCapability needed : plan.access().neededCapabilities(plan.brokerConfig())) {
            if (!provider.capabilities().contains(needed)) {
                throw new IllegalArgumentException("security: "
                        + String.join(", ", plan.access().listeners())
                        + " with these users and configs needs the capability " + needed + ", which engine " + name
                        + " lacks (expected: another engine, or @RequiresCapability(" + needed + ") to skip the test)");
            }
        }
        Map<String, String> ofEngine = new HashMap<>();
        provider.settingNames()
                .forEach(setting ->
                        JvmSettings.value(setting, settings).ifPresent(value -> ofEngine.put(setting, value)));
        return provider.start(plan, Map.copyOf(ofEngine));
    }

    private static void requireKnown(Set<String> names, Set<String> known) {
        for (String name : names) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(name + " is not a setting of an engine (expected: one of "
                        + SimilarNames.sorted(name, known) + ")");
            }
        }
    }

    private static EngineProvider provider(String name, List<EngineProvider> providers) {
        return providers.stream()
                .filter(provider -> provider.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("engine: " + name + " (expected: one of "
                        + SimilarNames.sorted(
                                name,
                                providers.stream().map(EngineProvider::name).toList())
                        + ")"));
    }

    private static List<EngineProvider> providers() {
        try {
            // The search uses the class loader of this class. The loader of the thread may belong to a container that
            // does not see our classes.
            return ServiceLoader.load(EngineProvider.class, EngineProvider.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();
        } catch (ServiceConfigurationError e) {
            throw new EngineException("the search for engines failed: " + e.getMessage() + ": " + e.getCause(), e);
        }
    }
}

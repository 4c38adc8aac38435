package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

// Reference kafka#configs: Our broker has at most one listener for each security protocol, and the listener has the
// name of its protocol. You cannot change the configs of a listener.
/** The configs that show the listeners of a broker. The cluster chooses their values, so a test can only read them. */
public final class ListenerConfigs {

    private static final String LISTENERS = "listeners";
    private static final String PROTOCOLS = "listener.security.protocol.map";

    private ListenerConfigs() {}

    /**
     * Returns the configs of a broker together with the configs of its listeners, sorted by name.
     *
     * @param ports the port of each listener; the key is its security protocol, which is also its name
     */
    public static List<ConfigEntry> addTo(List<ConfigEntry> others, String host, Map<String, Integer> ports) {
        StringJoiner endpoints = new StringJoiner(",");
        StringJoiner protocols = new StringJoiner(",");
        ports.forEach((listener, port) -> {
            endpoints.add(listener + "://" + host + ":" + port);
            protocols.add(listener + ":" + listener);
        });
        List<ConfigEntry> all = new ArrayList<>(others);
        all.add(entry(LISTENERS, ConfigType.LIST, endpoints.toString()));
        all.add(entry("advertised.listeners", ConfigType.LIST, endpoints.toString()));
        all.add(entry(PROTOCOLS, ConfigType.STRING, protocols.toString()));
        all.sort(Comparator.comparing(ConfigEntry::name));
        return all;
    }

    private static ConfigEntry entry(String name, ConfigType type, String value) {
        ConfigSource source = ConfigSource.STATIC_BROKER;
        return new ConfigEntry(name, type, value, source, true, List.of(new ConfigEntry.Synonym(name, value, source)));
    }
}

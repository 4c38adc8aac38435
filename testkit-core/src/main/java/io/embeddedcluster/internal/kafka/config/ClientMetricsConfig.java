package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import io.embeddedcluster.internal.config.InvalidConfigException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A client metrics subscription, which administrators set dynamically.
 *
 * @param metrics prefixes of the names of the metrics that clients push; {@code *} for all
 * @param intervalMillis how often clients push
 * @param match patterns that the properties of a client must match; the key is the name of the property
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-714%3A+Client+metrics+and+observability KIP-714
 */
public record ClientMetricsConfig(List<String> metrics, int intervalMillis, Map<String, Pattern> match) {

    /** The prefix that subscribes to all metrics. */
    public static final String ALL = "*";

    /** The client id. */
    public static final String CLIENT_ID = "client_id";
    /** The client instance id, which a broker has given the client. */
    public static final String CLIENT_INSTANCE_ID = "client_instance_id";
    /** The name of the client's library. */
    public static final String CLIENT_SOFTWARE_NAME = "client_software_name";
    /** The version of the client's library. */
    public static final String CLIENT_SOFTWARE_VERSION = "client_software_version";
    /** The address of the client. */
    public static final String CLIENT_SOURCE_ADDRESS = "client_source_address";
    /** The port of the client. */
    public static final String CLIENT_SOURCE_PORT = "client_source_port";

    private static final Set<String> KNOWN_OF_CLIENTS = Set.of(
            CLIENT_ID,
            CLIENT_INSTANCE_ID,
            CLIENT_SOFTWARE_NAME,
            CLIENT_SOFTWARE_VERSION,
            CLIENT_SOURCE_ADDRESS,
            CLIENT_SOURCE_PORT);

    private static final int LEAST_INTERVAL_MILLIS = 100;
    private static final int LONGEST_INTERVAL_MILLIS = 3_600_000;

    private static final SortedMap<String, ConfigDefinition> BY_NAME = definitions();

    private static SortedMap<String, ConfigDefinition> definitions() {
        ConfigDefinitions all = new ConfigDefinitions();
        all.add("interval.ms", ConfigType.INT, "300000", ConfigRule.NONE);
        all.add("match", ConfigType.LIST, "", ConfigRule.NONE);
        all.add("metrics", ConfigType.LIST, "", ConfigRule.NONE);
        return all.byName();
    }

    /**
     * Reads the configs of a subscription.
     *
     * @throws InvalidConfigException if a value is not allowed
     */
    public static ClientMetricsConfig of(SortedMap<String, String> config) {
        return new ClientMetricsConfig(
                list("metrics", config), (Integer) value("interval.ms", config), patterns(list("match", config)));
    }

    /** {@return why the broker answers INVALID_REQUEST: an unknown config, or an interval out of range; empty if there is neither} */
    public static Optional<String> complaint(SortedMap<String, String> config) {
        Optional<String> unknown = config.keySet().stream()
                .filter(name -> !BY_NAME.containsKey(name))
                .findFirst();
        if (unknown.isPresent()) {
            return Optional.of("Unknown client metrics configuration: " + unknown.get());
        }
        int interval = (Integer) value("interval.ms", config);
        return interval < LEAST_INTERVAL_MILLIS || interval > LONGEST_INTERVAL_MILLIS
                ? Optional.of("interval.ms: " + interval + " (expected: " + LEAST_INTERVAL_MILLIS + " to "
                        + LONGEST_INTERVAL_MILLIS + ")")
                : Optional.empty();
    }

    private static Object value(String name, SortedMap<String, String> config) {
        ConfigDefinition definition = Objects.requireNonNull(BY_NAME.get(name));
        return definition.parse(config.getOrDefault(name, Objects.requireNonNull(definition.defaultText())));
    }

    private static List<String> list(String name, SortedMap<String, String> config) {
        return ((List<?>) value(name, config)).stream().map(String::valueOf).toList();
    }

    private static Map<String, Pattern> patterns(List<String> texts) {
        Map<String, Pattern> patterns = new TreeMap<>();
        for (String text : texts) {
            String[] parts = text.split("=", 0);
            if (parts.length != 2 || !KNOWN_OF_CLIENTS.contains(parts[0].strip())) {
                throw new InvalidConfigException("Illegal client matching pattern: " + text);
            }
            try {
                patterns.put(parts[0].strip(), Pattern.compile(parts[1].strip()));
            } catch (PatternSyntaxException e) {
                throw new InvalidConfigException("Illegal client matching pattern: " + text);
            }
        }
        return patterns;
    }

    /**
     * Returns whether the subscription matches a client.
     *
     * @param client the properties of the client; the keys are the names in this class
     */
    public boolean isFor(Map<String, String> client) {
        return match.entrySet().stream().allMatch(each -> {
            String known = client.get(each.getKey());
            return known != null && each.getValue().matcher(known).matches();
        });
    }

    /** {@return all configs of a subscription as administrators see them, sorted by name; as in Kafka, without synonyms} */
    public static List<ConfigEntry> entries(SortedMap<String, String> config) {
        return BY_NAME.values().stream()
                .map(definition -> new ConfigEntry(
                        definition.name(),
                        definition.type(),
                        config.getOrDefault(definition.name(), Objects.requireNonNull(definition.defaultText())),
                        config.containsKey(definition.name()) ? ConfigSource.CLIENT_METRICS : ConfigSource.DEFAULT,
                        false,
                        List.of()))
                .toList();
    }
}

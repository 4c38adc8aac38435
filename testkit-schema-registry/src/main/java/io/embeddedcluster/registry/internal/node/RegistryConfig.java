package io.embeddedcluster.registry.internal.node;

import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import io.embeddedcluster.internal.config.ConfigValues;
import io.embeddedcluster.internal.engine.kafka.RegistryPlan;
import io.embeddedcluster.registry.internal.api.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The configs of a registry.
 *
 * @param level of each subject, until a client sets another level
 * @param storeTimeout how long a request waits for the brokers
 * @param users each as {@code name:password}; empty if clients need no login
 * @param port 0 for any free port
 */
public record RegistryConfig(Level level, Duration storeTimeout, List<String> users, int port) {

    private static final String LEVEL = "schema.compatibility.level";
    private static final String STORE_TIMEOUT = "kafkastore.timeout.ms";
    private static final String USERS = RegistryPlan.USERS;
    private static final String PORT = "port";
    private static final int HIGHEST_PORT = 65_535;

    /** {@return the configs of a user} Throws an {@link IllegalArgumentException} if a name is unknown or a value is not allowed. */
    public static RegistryConfig of(Map<String, String> given) {
        ConfigDefinitions definitions = new ConfigDefinitions();
        // Reference schema-registry#configs: `schema.compatibility.level` | `BACKWARD` | the compatibility level until
        // a client sets another level
        definitions.add(
                LEVEL,
                ConfigType.STRING,
                Level.BACKWARD.name(),
                ConfigRule.oneOf(Stream.of(Level.values()).map(Level::name).toArray(String[]::new)));
        // Reference schema-registry#configs: `kafkastore.timeout.ms` | 5000 | how long a request waits for the brokers.
        // Confluent's registry waits 500 ms
        definitions.add(STORE_TIMEOUT, ConfigType.INT, "5000", ConfigRule.atLeast(1));
        // Reference schema-registry#configs: `authentication.users` | none | the users, as a comma-separated list of
        // `name:password`. Each request then needs HTTP Basic authentication. `cluster.clientProperties()` sets
        // `basic.auth.user.info` to the first user. In a Spring application, you must set this property yourself
        definitions.add(USERS, ConfigType.LIST, "", ConfigRule.NONE);
        // Reference schema-registry#configs: `port` | any free port | the port of the registry. Do not set it in an
        // annotation: [chaos tests](../chaos.md) and explorations start several clusters, whose registries cannot share
        // one port
        definitions.add(PORT, ConfigType.INT, "0", ConfigRule.between(0, HIGHEST_PORT));
        Map<String, String> explicit = new TreeMap<>(given);
        explicit.computeIfPresent(LEVEL, (name, level) -> level.toUpperCase(Locale.ROOT));
        ConfigValues values = ConfigValues.of("schema registry", definitions.byName(), explicit);
        List<String> users = values.listValue(USERS);
        if (!users.stream().allMatch(user -> user.matches("[^:]+:.+"))) {
            throw new IllegalArgumentException(
                    USERS + " has an entry without a name or a password (expected: name:password, joined by commas)");
        }
        return new RegistryConfig(
                Level.valueOf(values.stringValue(LEVEL)),
                Duration.ofMillis(values.intValue(STORE_TIMEOUT)),
                users,
                values.intValue(PORT));
    }

    /** {@return whether a request with this value of the header {@code Authorization} may pass} RFC 7617 defines the value. */
    boolean admits(String authorization) {
        String[] words = authorization.split(" +", 2);
        return users.isEmpty()
                || (words[0].equalsIgnoreCase("Basic")
                        && users.stream()
                                .map(user -> Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)))
                                .anyMatch(words[words.length - 1]::equals));
    }
}

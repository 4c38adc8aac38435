package io.embeddedcluster.internal.config;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The values of a set of configurations: those that the user has set, and defaults for all others. */
public final class ConfigValues implements ConfigReader {

    private final String kind;
    private final SortedMap<String, String> explicit;
    private final SortedMap<String, Object> values;

    private ConfigValues(String kind, SortedMap<String, String> explicit, SortedMap<String, Object> values) {
        this.kind = kind;
        this.explicit = explicit;
        this.values = values;
    }

    /**
     * Parses the values that the user has set, and adds the defaults.
     *
     * @param kind names the owner of the configurations in messages, such as "broker"
     * @throws IllegalArgumentException if a name is unknown or a value is not allowed
     */
    public static ConfigValues of(
            String kind, SortedMap<String, ConfigDefinition> definitions, Map<String, String> explicit) {
        SortedMap<String, String> given = Collections.unmodifiableSortedMap(new TreeMap<>(explicit));
        given.forEach((name, text) -> {
            ConfigDefinition definition = definitions.get(name);
            if (definition == null) {
                throw new IllegalArgumentException(
                        "Unknown " + kind + " config name: " + name + " (value " + ShownConfigs.value(name, text)
                                + "; expected: one such as " + SimilarNames.of(name, definitions.keySet()) + ")");
            }
            try {
                definition.parse(text);
            } catch (InvalidConfigException e) {
                String message = e.getMessage() + " (allowed: " + definition.allowed() + ")";
                throw definition.hasWrongKind(text)
                        ? new WrongInputException(message, e)
                        : new IllegalArgumentException(message, e);
            }
        });
        SortedMap<String, Object> values = new TreeMap<>();
        definitions.values().forEach(definition -> {
            String text =
                    given.getOrDefault(definition.name(), Objects.requireNonNullElse(definition.defaultText(), ""));
            if (given.containsKey(definition.name()) || definition.defaultText() != null) {
                values.put(definition.name(), definition.parse(text));
            }
        });
        return new ConfigValues(kind, given, values);
    }

    /** {@return the values that the user has set} */
    public SortedMap<String, String> explicit() {
        return explicit;
    }

    /** {@return the value that the user has set for this name} */
    public Optional<String> explicit(String name) {
        return Optional.ofNullable(explicit.get(name));
    }

    @Override
    public Object value(String name) {
        return Objects.requireNonNull(values.get(name), () -> kind + " config " + name + " has no value");
    }
}

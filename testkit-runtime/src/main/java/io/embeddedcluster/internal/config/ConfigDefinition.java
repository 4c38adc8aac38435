package io.embeddedcluster.internal.config;

import org.jspecify.annotations.Nullable;

/**
 * One configuration: its name, its type, its default and its allowed values.
 *
 * @param defaultText the default value as text, or null if there is none
 * @param rule the allowed values
 */
public record ConfigDefinition(
        String name, ConfigType type, @Nullable String defaultText, ConfigRule rule) {

    /**
     * Parses a value.
     *
     * @throws InvalidConfigException if the value has another type or is not allowed
     */
    public Object parse(String text) {
        Object value;
        try {
            value = type.parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw invalid(text, e.getMessage());
        }
        rule.complaint(value).ifPresent(complaint -> {
            throw invalid(type == ConfigType.LIST ? text.strip() : value.toString(), complaint);
        });
        return value;
    }

    /** {@return whether a text is no number, or no truth value, although the type needs it} A number that is only too large has the right kind. */
    boolean hasWrongKind(String text) {
        try {
            Object unusedValue = type.parse(text.strip());
            return false;
        } catch (IllegalArgumentException e) {
            return type == ConfigType.BOOLEAN || !text.strip().matches("\\d+");
        }
    }

    private InvalidConfigException invalid(String value, @Nullable String complaint) {
        return new InvalidConfigException("Invalid value " + value + " for configuration " + name + ": " + complaint);
    }

    /** {@return a description of the type and the allowed values} */
    public String allowed() {
        return rule.allowed().isEmpty() ? type.toString() : type + ", " + rule.allowed();
    }
}

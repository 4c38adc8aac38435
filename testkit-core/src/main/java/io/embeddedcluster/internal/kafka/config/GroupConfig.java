package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigReader;
import io.embeddedcluster.internal.config.InvalidConfigException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The configs of one group. If an administrator has not set a config, the broker's config with {@code group.} before the name counts.
 *
 * @param own the configs that are set for the group
 * @param broker has the defaults and the bounds
 * @spec https://cwiki.apache.org/confluence/display/KAFKA/KIP-848%3A+The+Next+Generation+of+the+Consumer+Rebalance+Protocol KIP-848
 */
public record GroupConfig(SortedMap<String, String> own, BrokerConfig broker) implements ConfigReader {

    /** The session timeout of a member of a consumer group. */
    public static final String SESSION_TIMEOUT = "consumer.session.timeout.ms";

    /** The time between two heartbeats of a member of a consumer group. */
    public static final String HEARTBEAT_INTERVAL = "consumer.heartbeat.interval.ms";

    /** {@return the definition of a config} */
    public static Optional<ConfigDefinition> definition(String name) {
        return Optional.ofNullable(GroupConfigDefinitions.BY_NAME.get(name));
    }

    @Override
    public Object value(String name) {
        ConfigDefinition definition = definition(name).orElseThrow();
        String text = own.getOrDefault(name, definition.defaultText());
        return text == null ? broker.value("group." + name) : definition.parse(text);
    }

    /** {@return the value of a config in milliseconds} */
    public Duration millis(String name) {
        return Duration.ofMillis(intValue(name));
    }

    /**
     * Checks the configs of a group.
     *
     * @throws InvalidConfigException if a name is unknown or a value is not allowed
     */
    public static void validate(SortedMap<String, String> config, BrokerConfig broker) {
        for (String name : config.keySet()) {
            if (!GroupConfigDefinitions.isIn(broker.release(), name)) {
                throw new InvalidConfigException("Unknown group config name: " + name);
            }
        }
        GroupConfig group = new GroupConfig(config, broker);
        config.keySet().forEach(group::value);
        config.keySet().forEach(group::checkBounds);
        List.of("consumer", "share", "streams").forEach(group::checkHeartbeats);
        group.checkNames();
    }

    // Reference kafka#configs: Some of our defaults for groups are below Kafka's minimum, such as the heartbeat
    // interval of 100 ms. Our brokers also accept such a low value as the config of a single group, despite a minimum
    // such as `group.consumer.min.heartbeat.interval.ms`.
    private void checkBounds(String name) {
        String least = "group." + name.replaceFirst("\\.", ".min.");
        if (BrokerConfig.definition(least).isPresent()) {
            // A default below the minimum is allowed for single groups, too.
            int from = Math.min(broker.intValue(least), broker.intValue("group." + name));
            int to = broker.intValue("group." + name.replaceFirst("\\.", ".max."));
            require(
                    intValue(name) >= from && intValue(name) <= to,
                    name + " must be in the range " + from + " to " + to + " inclusive.");
        } else if (name.equals("streams.num.standby.replicas")) {
            int most = broker.intValue("group.streams.max.standby.replicas");
            require(intValue(name) <= most, name + " must be less than or equal to " + most);
        }
    }

    private void checkHeartbeats(String protocol) {
        String session = protocol + ".session.timeout.ms";
        String interval = protocol + ".heartbeat.interval.ms";
        if (own.containsKey(session) || own.containsKey(interval)) {
            require(intValue(session) > intValue(interval), session + " must be greater than " + interval);
        }
    }

    private void checkNames() {
        String assignor = stringValue("streams.assignor.name");
        require(
                assignor.equals("sticky"),
                "streams.assignor.name '" + assignor
                        + "' is not a registered task assignor. Registered assignors are: [sticky].");
        require(
                !stringValue(GroupConfigDefinitions.DEAD_LETTER_TOPIC).startsWith("__"),
                GroupConfigDefinitions.DEAD_LETTER_TOPIC + ": DLQ topic name must not start with '__'");
        List<String> tags = listValue(GroupConfigDefinitions.TAGS);
        require(
                !own.containsKey(GroupConfigDefinitions.TAGS)
                        || tags.stream().distinct().count() == tags.size(),
                GroupConfigDefinitions.TAGS + " must not contain duplicate tag keys.");
    }

    private static void require(boolean holds, String complaint) {
        if (!holds) {
            throw new InvalidConfigException(complaint);
        }
    }

    /** {@return all configs of a group as administrators see them, sorted by name} */
    public static List<ConfigEntry> entries(SortedMap<String, String> config, BrokerConfig broker) {
        return GroupConfigDefinitions.BY_NAME.values().stream()
                .filter(definition -> GroupConfigDefinitions.isIn(broker.release(), definition.name()))
                .map(new GroupConfig(config, broker)::entry)
                .toList();
    }

    private ConfigEntry entry(ConfigDefinition definition) {
        String name = definition.name();
        List<ConfigEntry.Synonym> synonyms = new ArrayList<>();
        if (own.containsKey(name)) {
            synonyms.add(new ConfigEntry.Synonym(name, Objects.requireNonNull(own.get(name)), ConfigSource.GROUP));
        }
        String preset = definition.defaultText();
        // observed: Kafka names its list of assignors as the source of the default assignor
        String presetName = name.equals("streams.assignor.name") ? "group.streams.assignors" : name;
        synonyms.addAll(
                preset == null
                        ? broker.synonyms(List.of("group." + name))
                        : List.of(new ConfigEntry.Synonym(presetName, preset, ConfigSource.DEFAULT)));
        ConfigEntry.Synonym first = synonyms.get(0);
        return new ConfigEntry(name, definition.type(), first.value(), first.source(), false, synonyms);
    }
}

package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigReader;
import io.embeddedcluster.internal.config.InvalidConfigException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The configs of one topic: its own, else those of the broker, else Kafka's defaults.
 *
 * <p>Names, types, ranges and defaults are those of the broker's {@link KafkaRelease}. {@code internal.segment.bytes} allows segments below Kafka's minimum.
 * All names are accepted. {@link ConfigsWithoutEffect} has those without an effect, and the reasons.
 */
public final class TopicConfig implements ConfigReader {

    private final SortedMap<String, Value> values;

    private TopicConfig(SortedMap<String, Value> values) {
        this.values = values;
    }

    /**
     * Returns the configs of a topic.
     *
     * @param overrides the configs that are set for the topic; ignores unknown names and values that are not allowed
     * @param broker the configs of this broker
     */
    public static TopicConfig of(Map<String, String> overrides, BrokerConfig broker) {
        SortedMap<String, Value> values = new TreeMap<>();
        SortedMap<String, ConfigDefinition> definitions = broker.release().topicConfigs();
        definitions.values().forEach(definition -> {
            String own = overrides.get(definition.name());
            values.put(
                    definition.name(),
                    own != null && isValid(definition, own)
                            ? new Value(own, definition.parse(own), ConfigSource.TOPIC)
                            : inherited(definition, broker));
        });
        // A config that the release lacks has the default that changes nothing.
        TopicConfigDefinitions.BY_NAME.forEach((name, newer) -> values.computeIfAbsent(
                name,
                absent -> fixed(
                        newer,
                        name.startsWith("message.timestamp.") ? Long.toString(Long.MAX_VALUE) : newer.defaultText())));
        return new TopicConfig(Collections.unmodifiableSortedMap(values));
    }

    /**
     * Checks the configs of a topic, as Kafka does when a topic is created or altered.
     *
     * @throws InvalidConfigException if a name is unknown or a value is not allowed; names the first such config
     */
    public static void validate(Map<String, String> overrides, BrokerConfig broker) {
        new TreeMap<>(overrides).forEach((name, text) -> {
            ConfigDefinition definition = broker.release().topicConfigs().get(name);
            if (definition == null) {
                throw new InvalidConfigException("Unknown topic config name: " + name);
            }
            definition.parse(text);
        });
        TopicConfig effective = of(overrides, broker);
        long least = effective.longValue("min.compaction.lag.ms");
        long most = effective.longValue("max.compaction.lag.ms");
        if (least > most) {
            throw new InvalidConfigException("conflict topic config setting min.compaction.lag.ms (" + least
                    + ") > max.compaction.lag.ms (" + most + ")");
        }
        if (effective.booleanValue("remote.storage.enable")) {
            throw new InvalidConfigException("Tiered Storage functionality is disabled in the broker. "
                    + "Topic cannot be configured with remote log storage.");
        }
    }

    /** {@return the names of all topic configs of a release} */
    public static Set<String> names(KafkaRelease release) {
        return release.topicConfigs().keySet();
    }

    /** {@return the definition of a config} */
    public static Optional<ConfigDefinition> definition(String name) {
        return Optional.ofNullable(TopicConfigDefinitions.BY_NAME.get(name));
    }

    /** {@return all configs with their sources; the key is the name} */
    public SortedMap<String, Value> values() {
        return values;
    }

    /** {@return all configs as administrators see them, sorted by name} */
    public List<ConfigEntry> entries(BrokerConfig broker) {
        List<ConfigEntry> entries = new ArrayList<>();
        broker.release().topicConfigs().forEach((name, definition) -> {
            Value value = Objects.requireNonNull(values.get(name));
            List<ConfigEntry.Synonym> synonyms = new ArrayList<>();
            if (value.source() == ConfigSource.TOPIC) {
                synonyms.add(new ConfigEntry.Synonym(name, String.valueOf(value.text()), ConfigSource.TOPIC));
            }
            // As in Kafka, a value that is set only under another synonym, such as one in hours, is not shown.
            BrokerSynonym.of(name).stream()
                    .findFirst()
                    .ifPresent(first -> synonyms.addAll(broker.synonymsOf(first.name())));
            if (value.text() != null) {
                entries.add(new ConfigEntry(
                        name,
                        definition.type(),
                        value.text(),
                        synonyms.isEmpty()
                                ? ConfigSource.DEFAULT
                                : synonyms.get(0).source(),
                        false,
                        synonyms));
            }
        });
        return entries;
    }

    /** {@return how many replicas must be in sync for acks=all} */
    public int minInsyncReplicas() {
        return intValue("min.insync.replicas");
    }

    /** {@return the size of an ISR below which replicas that leave it can still be elected; 0 if they never can} */
    public int elrBelow(BrokerConfig broker) {
        return broker.isElrEnabled() ? minInsyncReplicas() : 0;
    }

    /** {@return whether a replica outside the ISR may be elected if no broker in the ISR is alive} */
    public boolean isUncleanLeaderElectionEnabled() {
        return booleanValue("unclean.leader.election.enable");
    }

    /** {@return the maximum length of a record batch, in bytes} */
    public int maxMessageBytes() {
        return intValue("max.message.bytes");
    }

    /** {@return the size at which a segment is rolled, in bytes} */
    public int segmentBytes() {
        String internal = "internal.segment.bytes";
        return intValue(has(internal) ? internal : "segment.bytes");
    }

    /** {@return the age at which a segment is rolled} */
    public long segmentMillis() {
        return longValue("segment.ms");
    }

    /** {@return how long records are kept; -1 for unlimited} */
    public long retentionMillis() {
        return longValue("retention.ms");
    }

    /** {@return how many bytes are kept for each partition; -1 for unlimited} */
    public long retentionBytes() {
        return longValue("retention.bytes");
    }

    /** {@return whether older values of a key may be deleted} */
    public boolean isCompacted() {
        return listValue("cleanup.policy").contains("compact");
    }

    /** {@return whether old segments may be deleted} */
    public boolean isDeleted() {
        return listValue("cleanup.policy").contains("delete");
    }

    /** {@return one of the two limits for timestamps; in an older release, one config can set both} */
    public long timestampLimitMillis(String name) {
        long own = longValue(name);
        return own == Long.MAX_VALUE && has(OlderTopicConfigs.TIMESTAMP_DIFFERENCE)
                ? longValue(OlderTopicConfigs.TIMESTAMP_DIFFERENCE)
                : own;
    }

    /** {@return whether records get their timestamps from the broker's clock, not from the producer's} */
    public boolean isLogAppendTime() {
        return stringValue("message.timestamp.type").equals("LogAppendTime");
    }

    @Override
    public Object value(String name) {
        Value value = Objects.requireNonNull(values.get(name), () -> "no topic config is named " + name);
        return Objects.requireNonNull(value.parsed(), () -> "topic config " + name + " has no value");
    }

    private boolean has(String name) {
        Value value = values.get(name);
        return value != null && value.parsed() != null;
    }

    private static Value inherited(ConfigDefinition definition, BrokerConfig broker) {
        for (BrokerSynonym synonym : BrokerSynonym.of(definition.name())) {
            Optional<String> text = broker.explicit(synonym.name());
            if (text.isPresent()) {
                String converted = synonym.convert(text.get());
                return new Value(converted, definition.parse(converted), broker.source(synonym.name()));
            }
        }
        return fixed(definition, definition.defaultText());
    }

    private static Value fixed(ConfigDefinition definition, @Nullable String text) {
        return new Value(text, text == null ? null : definition.parse(text), ConfigSource.DEFAULT);
    }

    private static boolean isValid(ConfigDefinition definition, String text) {
        try {
            definition.parse(text);
            return true;
        } catch (InvalidConfigException e) {
            return false;
        }
    }

    /**
     * One config.
     *
     * @param text the value as it was written; null if there is none
     * @param parsed the value with its type; null if there is none
     * @param source the source of the value
     */
    public record Value(@Nullable String text, @Nullable Object parsed, ConfigSource source) {}
}

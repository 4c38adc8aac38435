package io.embeddedcluster.internal.kafka.config;

import static io.embeddedcluster.internal.config.ConfigRule.atLeast;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** How the topic configs of older releases differ from those of the newest release. Observed: the definitions in each release since 2.8. */
final class OlderTopicConfigs {

    /** The limit for timestamps in both directions, before KIP-937. */
    static final String TIMESTAMP_DIFFERENCE = "message.timestamp.difference.max.ms";

    private static final String MAX_LONG = Long.toString(Long.MAX_VALUE);

    // Reference kafka#what-older-releases-do-not-change: With `kafkaVersion` 3.0 to 3.5, DescribeConfigs also shows the
    // three topic configs of remote storage.
    /** The first release that has each config. */
    private static final Map<String, List<String>> ADDED = Map.of(
            "4.4",
                    List.of(
                            "errors.deadletterqueue.group.enable",
                            "max.decompressed.message.bytes",
                            "remote.copy.lag.bytes",
                            "remote.copy.lag.ms"),
            "4.1", List.of("internal.segment.bytes"),
            "3.9", List.of("remote.log.copy.disable", "remote.log.delete.on.disable"),
            "3.8", List.of("compression.gzip.level", "compression.lz4.level", "compression.zstd.level"),
            "3.6", List.of("message.timestamp.after.max.ms", "message.timestamp.before.max.ms"),
            "3.0", List.of("local.retention.bytes", "local.retention.ms", "remote.storage.enable"));

    // Reference kafka#what-older-releases-do-not-change: Clients older than 2.1 cannot connect, and
    // `message.format.version` must be 0.11.0 or newer.
    private static final Pattern PRESENT_FORMAT = Pattern.compile("(0\\.11\\.0|[1-3]\\.\\d)(\\.\\d+)*(-IV\\d)?");

    private OlderTopicConfigs() {}

    /** {@return the definitions of a release such as {@code 3.9}, by name} */
    static SortedMap<String, ConfigDefinition> of(String release) {
        Predicate<String> isBefore = other -> release.compareTo(other) < 0;
        ConfigDefinitions changed = new ConfigDefinitions();
        if (isBefore.test("4.1")) {
            changed.add("segment.bytes", ConfigType.INT, "1073741824", atLeast(14));
        }
        if (isBefore.test("4.0")) {
            changed.add("message.timestamp.after.max.ms", ConfigType.LONG, MAX_LONG, atLeast(0));
            changed.add(TIMESTAMP_DIFFERENCE, ConfigType.LONG, MAX_LONG, atLeast(0));
            // Neither has an effect, because the brokers serve no request of the old formats.
            changed.add("message.downconversion.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
            changed.add(
                    "message.format.version",
                    ConfigType.STRING,
                    isBefore.test("3.0") ? "2.8-IV1" : "3.0-IV1",
                    presentFormat());
        }
        if (isBefore.test("3.3")) {
            changed.add("flush.messages", ConfigType.LONG, MAX_LONG, atLeast(0));
            changed.add("segment.index.bytes", ConfigType.INT, "10485760", atLeast(0));
        }
        NavigableMap<String, ConfigDefinition> all = new TreeMap<>(TopicConfigDefinitions.BY_NAME);
        all.putAll(changed.byName());
        ADDED.forEach((first, names) -> {
            if (isBefore.test(first)) {
                names.forEach(all::remove);
            }
        });
        return Collections.unmodifiableSortedMap(all);
    }

    private static ConfigRule presentFormat() {
        return new ConfigRule() {
            @Override
            public Optional<String> complaint(Object value) {
                return PRESENT_FORMAT.matcher(value.toString()).matches()
                        ? Optional.empty()
                        : Optional.of("Value must be " + allowed());
            }

            @Override
            public String allowed() {
                return "a release from 0.11.0 to 3.9";
            }
        };
    }
}

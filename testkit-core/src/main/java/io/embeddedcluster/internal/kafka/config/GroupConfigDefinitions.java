package io.embeddedcluster.internal.kafka.config;

import static io.embeddedcluster.internal.config.ConfigRule.atLeast;
import static io.embeddedcluster.internal.config.ConfigRule.oneOf;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.SortedMap;

/** The definitions of all group configs. A config without a default has the broker's default. */
final class GroupConfigDefinitions {

    static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    static final String TAGS = "streams.rack.aware.assignment.tags";
    static final SortedMap<String, ConfigDefinition> BY_NAME = definitions();

    private GroupConfigDefinitions() {}

    // Reference kafka#configs: Our brokers refuse a group's `consumer.assignment.interval.ms`, and the internal configs
    // of groups.
    private static SortedMap<String, ConfigDefinition> definitions() {
        ConfigDefinitions all = new ConfigDefinitions();
        all.add(GroupConfig.HEARTBEAT_INTERVAL, ConfigType.INT, null, atLeast(1));
        all.add(GroupConfig.SESSION_TIMEOUT, ConfigType.INT, null, atLeast(1));
        all.add("errors.deadletterqueue.copy.record.enable", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add(DEAD_LETTER_TOPIC, ConfigType.STRING, "", ConfigRule.NONE);
        all.add("share.assignment.interval.ms", ConfigType.INT, null, atLeast(0));
        all.add("share.auto.offset.reset", ConfigType.STRING, "latest", new OffsetResetRule());
        all.add("share.delivery.count.limit", ConfigType.INT, null, atLeast(2));
        all.add("share.heartbeat.interval.ms", ConfigType.INT, null, atLeast(1));
        all.add(
                "share.isolation.level",
                ConfigType.STRING,
                "read_uncommitted",
                oneOf("read_committed", "read_uncommitted"));
        all.add("share.partition.max.record.locks", ConfigType.INT, null, atLeast(100));
        all.add("share.record.lock.duration.ms", ConfigType.INT, null, atLeast(1000));
        all.add("share.renew.acknowledge.enable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("share.session.timeout.ms", ConfigType.INT, null, atLeast(1));
        all.add("streams.assignment.interval.ms", ConfigType.INT, null, atLeast(0));
        all.add("streams.assignor.name", ConfigType.STRING, "sticky", ConfigRule.NONE);
        all.add("streams.heartbeat.interval.ms", ConfigType.INT, null, atLeast(1));
        all.add("streams.initial.rebalance.delay.ms", ConfigType.INT, null, atLeast(0));
        all.add("streams.num.standby.replicas", ConfigType.INT, null, atLeast(0));
        all.add(TAGS, ConfigType.LIST, null, ConfigRule.NONE);
        all.add("streams.session.timeout.ms", ConfigType.INT, null, atLeast(1));
        return all.byName();
    }

    /** {@return whether a release has this config} Observed: the definitions in each release since 4.0. */
    static boolean isIn(KafkaRelease release, String name) {
        return BY_NAME.containsKey(name)
                && switch (name) {
                    case GroupConfig.HEARTBEAT_INTERVAL, GroupConfig.SESSION_TIMEOUT -> true;
                    case "share.auto.offset.reset",
                            "share.heartbeat.interval.ms",
                            "share.record.lock.duration.ms",
                            "share.session.timeout.ms" -> release.isSince("4.0");
                    case "share.isolation.level",
                            "streams.heartbeat.interval.ms",
                            "streams.num.standby.replicas",
                            "streams.session.timeout.ms" -> release.isSince("4.1");
                    case "streams.initial.rebalance.delay.ms" -> release.isSince("4.2");
                    case "share.assignment.interval.ms",
                            "share.delivery.count.limit",
                            "share.partition.max.record.locks",
                            "share.renew.acknowledge.enable",
                            "streams.assignment.interval.ms" -> release.isSince("4.3");
                    default -> release.isSince("4.4");
                };
    }

    /** Allows the places at which a share group can begin to read a partition. */
    private static final class OffsetResetRule implements ConfigRule {

        private static final String BY_DURATION = "by_duration:";

        @Override
        public Optional<String> complaint(Object value) {
            String text = value.toString();
            return text.equals("earliest") || text.equals("latest") || isDuration(text)
                    ? Optional.empty()
                    : Optional.of(
                            "Invalid value `" + text
                                    + "` for configuration share.auto.offset.reset. The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS.>'.");
        }

        private static boolean isDuration(String text) {
            try {
                return text.startsWith(BY_DURATION)
                        && !Duration.parse(text.substring(BY_DURATION.length())).isNegative();
            } catch (DateTimeParseException e) {
                return false;
            }
        }

        @Override
        public String allowed() {
            return "earliest, latest, or by_duration: and a duration such as PT1H";
        }
    }
}

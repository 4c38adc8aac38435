package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigReader;
import io.embeddedcluster.internal.config.ConfigValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The settings of all brokers and name servers, by RocketMQ's own names. */
public final class RocketMqConfig implements ConfigReader {

    private static final SortedMap<String, ConfigDefinition> DEFINITIONS = define();

    private final ConfigValues values;

    private RocketMqConfig(ConfigValues values) {
        this.values = values;
    }

    /**
     * Returns these settings, with defaults for all others.
     *
     * @throws IllegalArgumentException if a name is unknown or a value is not allowed
     */
    public static RocketMqConfig of(Map<String, String> given) {
        RocketMqConfig config = new RocketMqConfig(ConfigValues.of("RocketMQ", DEFINITIONS, given));
        FailoverSettings.check(config, given.keySet());
        return config;
    }

    /** {@return all settings that exist, by their names} */
    public static SortedMap<String, ConfigDefinition> definitions() {
        return DEFINITIONS;
    }

    // Reference rocketmq#what-is-not-supported: The VIP channel, DLedger and `enableSlaveActingMaster`.
    private static SortedMap<String, ConfigDefinition> define() {
        ConfigDefinitions all = new ConfigDefinitions();
        StoreSettings.addTo(all);
        GroupSettings.addTo(all);
        FailoverSettings.addTo(all);
        return all.byName();
    }

    @Override
    public Object value(String name) {
        return values.value(name);
    }

    /** {@return the value of a setting in milliseconds} */
    public Duration duration(String name) {
        return Duration.ofMillis(((Number) value(name)).longValue());
    }

    /** {@return the delay of each level of {@code messageDelayLevel}, from level 1 on} */
    public List<Duration> delayLevels() {
        return DelayLevels.parse(stringValue("messageDelayLevel"));
    }

    /** {@return the hours of the day in {@code deleteWhen}} */
    public List<Integer> deletionHours() {
        return Hours.parse(stringValue("deleteWhen"));
    }
}

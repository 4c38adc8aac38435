package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;

/** The settings of routes and consumer groups. Times are in milliseconds. */
final class GroupSettings {

    private GroupSettings() {}

    static void addTo(ConfigDefinitions all) {
        ConfigRule positive = ConfigRule.atLeast(1);
        // Reference rocketmq#settings: routes | `registerNameServerPeriod`, `brokerNotActiveTimeoutMillis`
        // Reference rocketmq#shorter-timers: `registerNameServerPeriod` | 30 s | 1 s
        all.add("registerNameServerPeriod", ConfigType.INT, "1000", positive);
        // Reference rocketmq#shorter-timers: `brokerNotActiveTimeoutMillis`, after which a silent broker is removed
        // from the routes | 2 min. RocketMQ ignores the setting unless `enableSlaveActingMaster` is on | 10 s
        all.add("brokerNotActiveTimeoutMillis", ConfigType.INT, "10000", positive);
        // Reference rocketmq#settings: consumer groups | `autoCreateSubscriptionGroup`, `enablePropertyFilter`,
        // `flushConsumerOffsetInterval`, `accessMessageInMemoryMaxRatio`, `channelExpiredTimeout`,
        // `rocketmq.broker.rebalance.lockMaxLiveTime`
        all.add("autoCreateSubscriptionGroup", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("enablePropertyFilter", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        // Reference rocketmq#shorter-timers: `flushConsumerOffsetInterval` | 5 s | 1 s
        all.add("flushConsumerOffsetInterval", ConfigType.INT, "1000", positive);
        all.add("accessMessageInMemoryMaxRatio", ConfigType.INT, "40", ConfigRule.between(0, 100));
        // These two keep RocketMQ's defaults, because the timers of the user's clients depend on them.
        all.add("channelExpiredTimeout", ConfigType.INT, "120000", positive);
        all.add("rocketmq.broker.rebalance.lockMaxLiveTime", ConfigType.INT, "60000", positive);
    }
}

package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;

/** The settings of topics, the log, delays and transactions. Times are in milliseconds, unless the name has a unit. */
final class StoreSettings {

    // Reference rocketmq#shorter-timers: `messageDelayLevel`, for delayed messages and retries | 18 levels from 1 s to
    // 2 h | 18 levels from 50 ms to 2 s
    /** RocketMQ's levels take from 1 s to 2 h. Retries use the levels from 3 on, and together they outlast the outages of an exploration. */
    private static final String DELAY_LEVELS =
            "50ms 75ms 100ms 150ms 200ms 300ms 400ms 500ms 600ms 700ms 800ms 900ms 1s 1200ms 1400ms 1600ms 1800ms 2s";

    private StoreSettings() {}

    static void addTo(ConfigDefinitions all) {
        ConfigRule positive = ConfigRule.atLeast(1);
        // Reference rocketmq#settings: topics | `autoCreateTopicEnable`, `defaultTopicQueueNums`, `maxMessageSize`
        all.add("autoCreateTopicEnable", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("defaultTopicQueueNums", ConfigType.INT, "8", ConfigRule.between(1, 1024));
        all.add("maxMessageSize", ConfigType.INT, "4194304", ConfigRule.between(1, 15 << 20));
        // Reference rocketmq#settings: the disk | `flushDiskType`, `flushIntervalCommitLog`, `syncFlushTimeout`
        all.add("flushDiskType", ConfigType.STRING, "ASYNC_FLUSH", ConfigRule.oneOf("ASYNC_FLUSH", "SYNC_FLUSH"));
        all.add("flushIntervalCommitLog", ConfigType.INT, "500", positive);
        all.add("syncFlushTimeout", ConfigType.INT, "5000", positive);
        // Reference rocketmq#settings: retention | `fileReservedTime`, `deleteWhen`, `mappedFileSizeCommitLog`,
        // `cleanResourceInterval`
        all.add("mappedFileSizeCommitLog", ConfigType.INT, "1073741824", ConfigRule.atLeast(1024));
        all.add("fileReservedTime", ConfigType.INT, "72", ConfigRule.atLeast(0)); // In hours.
        all.add("deleteWhen", ConfigType.STRING, "04", new Hours());
        // Reference rocketmq#shorter-timers: `cleanResourceInterval`, `flushDelayOffsetInterval` | 10 s | 1 s
        all.add("cleanResourceInterval", ConfigType.INT, "1000", positive);
        // Reference rocketmq#settings: delays | `messageDelayLevel`, `flushDelayOffsetInterval`, `timerMaxDelaySec`,
        // `timerPrecisionMs`
        all.add("messageDelayLevel", ConfigType.STRING, DELAY_LEVELS, new DelayLevels());
        all.add("flushDelayOffsetInterval", ConfigType.INT, "1000", positive);
        all.add("timerMaxDelaySec", ConfigType.INT, "259200", positive);
        // Reference rocketmq#shorter-timers: `timerPrecisionMs` | 1 s | 100 ms
        all.add("timerPrecisionMs", ConfigType.INT, "100", ConfigRule.between(1, 1000));
        // Reference rocketmq#settings: transactions | `transactionTimeOut`, `transactionCheckInterval`,
        // `transactionCheckMax`, `transactionOpBatchInterval`, `rejectTransactionMessage`
        all.add("rejectTransactionMessage", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        // Reference rocketmq#shorter-timers: `transactionTimeOut` | 6 s | 1 s
        all.add("transactionTimeOut", ConfigType.INT, "1000", positive);
        // Reference rocketmq#shorter-timers: `transactionCheckInterval` | 30 s | 1 s
        // Reference rocketmq#shorter-timers: `transactionCheckMax`, the most checks of a transaction | 15 | 60
        all.add("transactionCheckInterval", ConfigType.INT, "1000", positive);
        // The checks must outlast the 30 s between two heartbeats of a producer, as RocketMQ's 15 slower checks do.
        all.add("transactionCheckMax", ConfigType.INT, "60", positive);
        // Reference rocketmq#shorter-timers: `transactionOpBatchInterval` | 3 s | 300 ms
        all.add("transactionOpBatchInterval", ConfigType.INT, "300", positive);
    }
}

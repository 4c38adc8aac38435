package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import java.util.List;
import java.util.Set;

/** The settings of the controller and replication. Times are in milliseconds. The timeouts expire in the same order as RocketMQ's. */
final class FailoverSettings {

    private static final List<String> OF_CONTROLLER = List.of(
            "allAckInSyncStateSet",
            "minInSyncReplicas",
            "enableElectUncleanMaster",
            "brokerHeartbeatInterval",
            "scanNotActiveBrokerInterval",
            "checkSyncStateSetPeriod",
            "controllerHeartBeatTimeoutMills",
            "haMaxTimeSlaveNotCatchup");
    private static final List<String> OF_FIXED_ROLES = List.of("brokerRole", "slaveReadEnable");

    private FailoverSettings() {}

    static void addTo(ConfigDefinitions all) {
        ConfigRule positive = ConfigRule.atLeast(1);
        // Reference rocketmq#settings: which broker is the master, if no controller elects it | `enableControllerMode`,
        // `brokerRole`, `slaveReadEnable`
        // Reference rocketmq#brokers-and-routes: `enableControllerMode` | is false by default | is true by default
        all.add("enableControllerMode", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("brokerRole", ConfigType.STRING, "ASYNC_MASTER", ConfigRule.oneOf("ASYNC_MASTER", "SYNC_MASTER"));
        all.add("slaveReadEnable", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        // Reference rocketmq#settings: replication | `allAckInSyncStateSet`, `inSyncReplicas`, `minInSyncReplicas`,
        // `slaveTimeout`, `haSendHeartbeatInterval`, `haMaxTimeSlaveNotCatchup`, `haHousekeepingInterval`,
        // `checkSyncStateSetPeriod`
        all.add("allAckInSyncStateSet", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("inSyncReplicas", ConfigType.INT, "1", positive);
        all.add("minInSyncReplicas", ConfigType.INT, "1", positive);
        // Reference rocketmq#settings: elections | `enableElectUncleanMaster`, `brokerHeartbeatInterval`,
        // `controllerHeartBeatTimeoutMills`, `scanNotActiveBrokerInterval`
        all.add("enableElectUncleanMaster", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        // Reference rocketmq#shorter-timers: `brokerHeartbeatInterval` | 1 s | 100 ms
        all.add("brokerHeartbeatInterval", ConfigType.INT, "100", positive);
        // Reference rocketmq#shorter-timers: `scanNotActiveBrokerInterval` | 5 s | 100 ms
        all.add("scanNotActiveBrokerInterval", ConfigType.INT, "100", positive);
        // Reference rocketmq#shorter-timers: `haSendHeartbeatInterval`, `checkSyncStateSetPeriod` | 5 s | 200 ms
        all.add("haSendHeartbeatInterval", ConfigType.INT, "200", positive);
        all.add("checkSyncStateSetPeriod", ConfigType.INT, "200", positive);
        // Reference rocketmq#shorter-timers: `slaveTimeout` | 3 s | 750 ms
        all.add("slaveTimeout", ConfigType.INT, "750", positive);
        // Reference rocketmq#shorter-timers: `controllerHeartBeatTimeoutMills` | 10 s | 1 s
        all.add("controllerHeartBeatTimeoutMills", ConfigType.INT, "1000", positive);
        // Reference rocketmq#shorter-timers: `haMaxTimeSlaveNotCatchup` | 15 s | 1.5 s
        all.add("haMaxTimeSlaveNotCatchup", ConfigType.INT, "1500", positive);
        // Reference rocketmq#shorter-timers: `haHousekeepingInterval` | 20 s | 2 s
        all.add("haHousekeepingInterval", ConfigType.INT, "2000", positive);
    }

    /** Refuses each given setting that would not act. */
    static void check(RocketMqConfig config, Set<String> given) {
        boolean hasController = config.booleanValue("enableControllerMode");
        for (String name : hasController ? OF_FIXED_ROLES : OF_CONTROLLER) {
            if (given.contains(name)) {
                throw new IllegalArgumentException(name + ": " + config.value(name)
                        + " (expected: only with enableControllerMode=" + !hasController + ")");
            }
        }
        if (!hasController
                && config.intValue("inSyncReplicas") > 1
                && config.stringValue("brokerRole").equals("ASYNC_MASTER")) {
            throw new IllegalArgumentException(
                    "inSyncReplicas: " + config.value("inSyncReplicas") + " (expected: 1, or brokerRole=SYNC_MASTER)");
        }
    }
}

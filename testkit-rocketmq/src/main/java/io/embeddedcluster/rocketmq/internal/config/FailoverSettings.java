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
        all.add("enableControllerMode", ConfigType.BOOLEAN, "true", ConfigRule.NONE);
        all.add("brokerRole", ConfigType.STRING, "ASYNC_MASTER", ConfigRule.oneOf("ASYNC_MASTER", "SYNC_MASTER"));
        all.add("slaveReadEnable", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("allAckInSyncStateSet", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("inSyncReplicas", ConfigType.INT, "1", positive);
        all.add("minInSyncReplicas", ConfigType.INT, "1", positive);
        all.add("enableElectUncleanMaster", ConfigType.BOOLEAN, "false", ConfigRule.NONE);
        all.add("brokerHeartbeatInterval", ConfigType.INT, "100", positive);
        all.add("scanNotActiveBrokerInterval", ConfigType.INT, "100", positive);
        all.add("haSendHeartbeatInterval", ConfigType.INT, "200", positive);
        all.add("checkSyncStateSetPeriod", ConfigType.INT, "200", positive);
        all.add("slaveTimeout", ConfigType.INT, "750", positive);
        all.add("controllerHeartBeatTimeoutMills", ConfigType.INT, "1000", positive);
        all.add("haMaxTimeSlaveNotCatchup", ConfigType.INT, "1500", positive);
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

package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigDefinitions;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;

/** The settings of the controller and replication. Times are in milliseconds. The timeouts expire in the same order as RocketMQ's. */
final class FailoverSettings {

    private FailoverSettings() {}

    static void addTo(ConfigDefinitions all) {
        ConfigRule positive = ConfigRule.atLeast(1);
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
}

package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigDefinitions;

/** The settings of the controller and replication. */
final class FailoverSettings {

    private FailoverSettings() {}

    static void addTo(ConfigDefinitions all) {}
}

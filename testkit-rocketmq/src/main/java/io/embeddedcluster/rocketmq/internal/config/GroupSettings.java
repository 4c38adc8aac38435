package io.embeddedcluster.rocketmq.internal.config;

import io.embeddedcluster.internal.config.ConfigDefinitions;

/** The settings of routes and consumer groups. */
final class GroupSettings {

    private GroupSettings() {}

    static void addTo(ConfigDefinitions all) {}
}

package io.embeddedcluster;

import java.util.List;
import java.util.Map;

/** The order of the packages, top first. A package may use only packages below it. */
final class ArchitectureLayers {

    private static final String ROOT = "io.embeddedcluster";

    /** The generated messages belong to the layer of another package. */
    private static final Map<String, String> SAME_LAYER =
            Map.of(".internal.kafka.wire.message", ".internal.kafka.wire");

    private static final List<String> ORDER = List.of(
            ".internal.launcher",
            ".internal.launcher.command",
            ".internal.launcher.demo",
            ".toxiproxy",
            ".internal.toxiproxy",
            ".listener",
            ".internal.listener",
            ".internal.handle",
            "",
            ".internal.fault.kafka",
            ".internal.engine.real",
            ".internal.engine.existing",
            ".internal.engine.admin",
            ".internal.engine.embedded",
            ".internal.recording",
            ".internal.delivery",
            ".internal.consistency",
            ".internal.operation",
            ".internal.oauth",
            ".internal.engine.kafka",
            ".internal.check",
            ".internal.kafka",
            ".internal.kafka.handler.records",
            ".internal.kafka.handler.topics",
            ".internal.kafka.handler.partitions",
            ".internal.kafka.handler.clients",
            ".internal.kafka.handler.configs",
            ".internal.kafka.handler.login",
            ".internal.kafka.handler.metadata",
            ".internal.kafka.handler.groups",
            ".internal.kafka.handler.transactions",
            ".internal.kafka.server",
            ".internal.kafka.login",
            ".internal.kafka.acl",
            ".internal.kafka.quota",
            ".internal.kafka.controller",
            ".internal.kafka.coordinator.group",
            ".internal.kafka.coordinator.group.assignor",
            ".internal.kafka.coordinator.transaction",
            ".internal.kafka.coordinator",
            ".internal.kafka.replication",
            ".internal.kafka.fetcher",
            ".internal.kafka.peer",
            ".internal.kafka.replica",
            ".internal.kafka.log",
            ".internal.kafka.record",
            ".internal.kafka.znode",
            ".internal.kafka.metadata",
            ".internal.kafka.config",
            ".internal.kafka.wire",
            ".internal.kafka.rules",
            ".internal.kafka.model",
            ".internal.zookeeper",
            ".internal.zookeeper.server",
            ".internal.zookeeper.replicated",
            ".internal.zookeeper.config",
            ".internal.zookeeper.operator",
            ".internal.zookeeper.handler",
            ".internal.zookeeper.session",
            ".internal.zookeeper.watch",
            ".internal.zookeeper.tree",
            ".internal.zookeeper.gate",
            ".internal.zookeeper.client",
            ".internal.zookeeper.wire",
            ".internal.promise",
            ".linearizability",
            ".internal.junit",
            ".internal.junit.cluster",
            ".internal.command",
            ".internal.report",
            ".internal.fault",
            ".internal.engine.live",
            ".internal.engine",
            ".internal.history",
            ".internal.raft",
            ".internal.observer",
            ".internal.host.live",
            ".internal.host.simulated",
            ".internal.host.toxic",
            ".internal.host",
            ".internal.edge",
            ".internal.config",
            ".internal.journal",
            ".fault",
            ".check",
            ".history");

    private ArchitectureLayers() {}

    static boolean isOurs(String packageName) {
        return packageName.equals(ROOT) || packageName.startsWith(ROOT + ".");
    }

    /**
     * Returns whether a class of one package may use a class of another package.
     *
     * @throws AssertionError if a package has no place in the order
     */
    static boolean mayUse(String origin, String target) {
        return place(origin) <= place(target);
    }

    /** {@return the package to whose layer this package belongs} */
    static String layerOf(String packageName) {
        String relative = relative(packageName);
        return ROOT + SAME_LAYER.getOrDefault(relative, relative);
    }

    private static int place(String packageName) {
        String relative = relative(packageName);
        int place = ORDER.indexOf(SAME_LAYER.getOrDefault(relative, relative));
        if (place < 0) {
            throw new AssertionError("package " + packageName + " has no place in the order: give it one in "
                    + ArchitectureLayers.class.getSimpleName() + ", and in ARCHITECTURE.md");
        }
        return place;
    }

    private static String relative(String packageName) {
        return packageName.substring(ROOT.length());
    }
}

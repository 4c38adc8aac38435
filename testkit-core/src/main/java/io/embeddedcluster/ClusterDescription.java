package io.embeddedcluster;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.fault.Fault;
import io.embeddedcluster.fault.Zone;
import io.embeddedcluster.internal.engine.Capability;
import io.embeddedcluster.internal.engine.kafka.ClusterMetadata;
import io.embeddedcluster.internal.engine.kafka.Engines;
import io.embeddedcluster.internal.engine.kafka.KafkaEngine;
import io.embeddedcluster.internal.text.Shown;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes the state of a cluster in some lines, for a person who looks at a failed test. */
final class ClusterDescription {

    private static final int MAX_PARTITIONS = 60;
    private static final int MAX_GROUPS = 30;
    private static final int MAX_LOCKS = 20;
    private static final int MAX_SESSIONS = 30;
    private static final int MAX_ZNODES = 60;

    /** The number of journal entries in the message of a failed check. */
    private static final int JOURNAL_LINES = 50;

    private static final String UP = "up";

    private ClusterDescription() {}

    /** Describes a failed check: first the anomalies, then the state of the cluster and the last events. */
    static String story(Cluster cluster, CheckResult result) {
        StringBuilder story = new StringBuilder();
        result.anomalies().forEach(anomaly -> story.append(anomaly).append('\n'));
        story.append("checked: ").append(result.summary()).append('\n');
        return story.append(cluster.describe())
                .append("last events:\n")
                .append(cluster.journal().story(JOURNAL_LINES))
                .toString();
    }

    static String line(Cluster cluster) {
        String nodes = cluster.nodes().stream()
                .map(node -> node.name() + " " + node.address() + (state(node).equals(UP) ? "" : " " + state(node)))
                .collect(Collectors.joining(", "));
        return "cluster (seed " + cluster.seed() + (cluster.isClosed() ? ", closed" : "") + "): " + nodes;
    }

    static String of(Cluster cluster, KafkaEngine engine) {
        StringBuilder text =
                new StringBuilder(("cluster " + engine.clusterName()).strip() + ": seed=").append(cluster.seed());
        if (!engine.name().equals(Engines.EMBEDDED)) {
            text.append(" engine=").append(engine.name());
        }
        text.append('\n');
        ClusterMetadata metadata = can(engine, EngineCapability.METADATA)
                ? engine.topics().metadata().orElse(ClusterMetadata.EMPTY)
                : ClusterMetadata.EMPTY;
        if (engine.isQuorumOutside()) {
            text.append("  quorum outside of this cluster: ")
                    .append(engine.quorumConnectString())
                    .append('\n');
        }
        boolean knowsRoles = can(engine, EngineCapability.QUORUM_ROLES);
        int quorumLeader = knowsRoles ? engine.ensemble().leader().orElse(0) : 0;
        for (QuorumNode node : cluster.quorum()) {
            text.append(line(node, knowsRoles ? role(node, quorumLeader) : ""));
        }
        for (Broker broker : cluster.brokers()) {
            text.append(line(broker, can(engine, EngineCapability.METADATA) ? role(broker, metadata) : ""));
        }
        cluster.nodes().stream()
                .filter(SchemaRegistry.class::isInstance)
                .forEach(registry -> text.append(line(registry, "")));
        for (Zone zone : cluster.zones()) {
            text.append("  ")
                    .append(Shown.line(zone.name() + " " + zone.nodes()))
                    .append('\n');
        }
        List<String> partitions = metadata.topics().values().stream()
                .filter(topic -> !isInternal(topic))
                .flatMap(topic -> topic.partitions().stream().map(partition -> line(topic, partition, engine)))
                .toList();
        appendFirst(text, partitions, MAX_PARTITIONS, "partitions");
        metadata.topics().values().stream()
                .filter(ClusterDescription::isInternal)
                .forEach(topic -> text.append(summary(topic)));
        if (can(engine, EngineCapability.GROUPS) && can(engine, EngineCapability.METADATA)) { // for the lag
            List<String> groups = cluster.groupViews().all().stream()
                    .map(ClusterDescription::line)
                    .toList();
            appendFirst(text, groups, MAX_GROUPS, "groups");
            cluster.groupViews().allShared().stream().limit(MAX_GROUPS).forEach(group -> {
                text.append("  ").append(Shown.line(group.toString())).append('\n');
                if (can(engine, EngineCapability.SHARE_LOCKS)) {
                    appendFirst(
                            text,
                            group.locks().stream().map(lock -> "  " + lock).toList(),
                            MAX_LOCKS,
                            "locks");
                }
            });
        }
        if (cluster.brokers().isEmpty()) {
            if (can(engine, EngineCapability.SESSIONS)) {
                List<String> sessions = engine.ensemble().sessions().stream()
                        .map(state -> new Session(cluster, engine, state).describe())
                        .toList();
                appendFirst(text, sessions, MAX_SESSIONS, "sessions");
            }
            if (can(engine, EngineCapability.ZNODES)) {
                appendFirst(text, engine.ensemble().znodes().orElse("").lines().toList(), MAX_ZNODES, "znodes");
            }
        }
        for (Fault fault : cluster.faults().active()) {
            text.append("  fault: ").append(fault).append('\n');
        }
        return text.toString();
    }

    /** If the engine lacks a capability, the description leaves out this part. An exception here would hide the failure of the test. */
    private static boolean can(KafkaEngine engine, Capability capability) {
        return engine.capabilities().contains(capability);
    }

    private static String role(Broker broker, ClusterMetadata metadata) {
        boolean isController =
                metadata.controller().isPresent() && metadata.controller().getAsInt() == broker.id();
        return registration(broker.isRunning(), metadata.registered().contains(broker.id()))
                + (isController ? " controller" : "");
    }

    /** Shows only unexpected states: a running broker that is not registered, or a stopped broker that is still registered. */
    private static String registration(boolean isRunning, boolean isRegistered) {
        if (isRunning) {
            return isRegistered ? " registered" : " not registered";
        }
        return isRegistered ? " still registered" : "";
    }

    private static void appendFirst(StringBuilder text, List<String> lines, int limit, String what) {
        lines.stream()
                .limit(limit)
                .forEach(line -> text.append("  ").append(Shown.line(line)).append('\n'));
        if (lines.size() > limit) {
            text.append("  … and ")
                    .append(lines.size() - limit)
                    .append(" more ")
                    .append(what)
                    .append('\n');
        }
    }

    private static String role(QuorumNode node, int quorumLeader) {
        if (node.id() == quorumLeader) {
            return " quorum leader";
        }
        return node.role() == QuorumRole.OBSERVER ? " observer" : "";
    }

    private static String line(ClusterNode node, String role) {
        return String.format(Locale.ROOT, "  %-10s %-22s %s%s\n", node.name(), node.address(), state(node), role);
    }

    private static String state(ClusterNode node) {
        return !node.isRunning() ? "down" : node.isPaused() ? "paused" : UP;
    }

    private static boolean isInternal(ClusterMetadata.Topic topic) {
        return topic.name().startsWith("__");
    }

    /** One line for each partition of an internal topic would hide the topics of the test. */
    private static String summary(ClusterMetadata.Topic topic) {
        List<ClusterMetadata.Partition> partitions = topic.partitions();
        long leaderless = partitions.stream()
                .filter(partition -> partition.leader().isEmpty())
                .count();
        long behind = partitions.stream()
                .filter(partition ->
                        partition.isr().size() < partition.replicas().size())
                .count();
        return String.format(
                Locale.ROOT,
                "  %s: %d partitions, %d without leader, %d not fully in sync\n",
                topic.name(),
                partitions.size(),
                leaderless,
                behind);
    }

    private static String line(ClusterMetadata.Topic topic, ClusterMetadata.Partition partition, KafkaEngine engine) {
        String leader = partition.leader().isEmpty()
                ? "none"
                : (engine.clusterName().isEmpty() ? "" : engine.clusterName() + "-") + "broker-"
                        + partition.leader().getAsInt();
        return String.format(
                Locale.ROOT,
                "%s-%d leader=%s leaderEpoch=%d isr=%s%s replicas=%s",
                topic.name(),
                partition.number(),
                leader,
                partition.leaderEpoch(),
                partition.isr(),
                eligible(partition),
                partition.replicas());
    }

    /**
     * The lag shows two mistakes of an application: it is 0 if the application commits before it processes, and covers all records if it
     * never commits.
     */
    private static String line(GroupView group) {
        return String.format(
                Locale.ROOT,
                "group %s %s epoch=%d members=%s lag=%s",
                group.id(),
                group.state(),
                group.epoch(),
                group.members().stream().map(GroupView.Member::clientId).toList(),
                group.lag() == GroupView.UNKNOWN ? "unknown" : group.lag());
    }

    /** Shows the brokers that a partition without a leader waits for. */
    private static String eligible(ClusterMetadata.Partition partition) {
        return (partition.elr().isEmpty() ? "" : " elr=" + partition.elr())
                + (partition.lastKnownElr().isEmpty() ? "" : " lastKnownElr=" + partition.lastKnownElr());
    }
}

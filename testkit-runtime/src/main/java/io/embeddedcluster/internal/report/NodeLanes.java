package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.report.Run.Lane;
import io.embeddedcluster.internal.report.Span.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Learns from the journal when each node was down, which role it had, and which partitions it led. It leaves out the partitions of internal
 * topics, because dozens of them would hide the user's partitions.
 */
final class NodeLanes {

    /** The keys of spans. The key of a leadership is its partition, which has no space. */
    private static final String PROCESS = "its process";

    private static final String ROLE = "its role";

    private final Map<String, Spans> nodes = new LinkedHashMap<>();

    private NodeLanes(List<String> names) {
        names.forEach(name -> nodes.put(name, new Spans()));
    }

    /** {@return a lane for each of these nodes, and for each node that was started but is no longer a part of the cluster} */
    static List<Lane> of(List<String> names, List<JournalEntry> journal, long endMicros) {
        NodeLanes lanes = new NodeLanes(names);
        journal.forEach(lanes::read);
        return lanes.nodes.entrySet().stream()
                .map(node -> new Lane(node.getKey(), node.getValue().until(endMicros)))
                .toList();
    }

    private void read(JournalEntry entry) {
        if (entry.kind().equals("start")) {
            nodes.computeIfAbsent(entry.node(), name -> new Spans());
        }
        Spans node = nodes.get(entry.node());
        if (node != null) {
            readProcess(entry, node);
            readRole(entry, node);
            readLeadership(entry, node);
        }
    }

    private static void readProcess(JournalEntry entry, Spans node) {
        switch (entry.kind()) {
            case "kill" -> down(entry, node, "killed");
            case "power-loss" -> down(entry, node, "without power");
            case "vanish" -> down(entry, node, "vanished");
            case "stopped" -> down(entry, node, "shut down");
            case "start-failed", "process-ended" -> down(entry, node, "down");
            case "pause" -> node.begin(PROCESS, Span.at(Details.micros(entry), Kind.PAUSED, "paused", "", ""));
            case "start", "resume" -> node.end(PROCESS, Details.micros(entry));
            default -> {}
        }
    }

    private static void down(JournalEntry entry, Spans node, String label) {
        node.endIf(span -> span.kind() != Kind.DOWN, Details.micros(entry));
        if (!node.lasts(PROCESS)) {
            node.begin(PROCESS, Span.at(Details.micros(entry), Kind.DOWN, label, "", ""));
        }
    }

    private void readRole(JournalEntry entry, Spans node) {
        switch (entry.kind()) {
            case "controller-elected" -> node.begin(ROLE, role(entry, Kind.LEADS, "controller"));
            case "raft-leader-elected" -> {
                // A leader writes no entry when it learns of a later term.
                nodes.values()
                        .forEach(each -> each.endIf(span -> span.label().equals("leader"), Details.micros(entry)));
                node.begin(ROLE, role(entry, Kind.LEADS, "leader"));
            }
            case "quorum-serving" -> {
                String mode = Details.value(entry.detail(), "mode");
                boolean leads = mode.equals("leader") || mode.equals("standalone");
                node.begin(ROLE, leads ? role(entry, Kind.LEADS, "leader") : role(entry, Kind.FOLLOWS, mode));
            }
            case "became-master" -> node.begin(ROLE, role(entry, Kind.LEADS, "master"));
            case "became-replica" -> node.begin(ROLE, role(entry, Kind.FOLLOWS, "replica"));
            case "cluster-ok", "replica-attached" -> {
                // A Redis server that starts as a master writes no entry about its role.
                if (!node.lasts(ROLE)) {
                    node.begin(ROLE, role(entry, Kind.LEADS, "master"));
                }
            }
            case "controller-resigned", "raft-leader-lost-majority", "raft-leader-left", "quorum-not-serving" ->
                node.end(ROLE, Details.micros(entry));
            default -> {}
        }
    }

    private static Span role(JournalEntry entry, Kind kind, String label) {
        return Span.at(Details.micros(entry), kind, label, "", entry.detail());
    }

    private static void readLeadership(JournalEntry entry, Spans node) {
        boolean begins = entry.kind().equals("leader-began");
        if (begins || entry.kind().equals("leader-ended")) {
            String partition = Details.value(entry.detail(), "topicPartition");
            node.end(partition, Details.micros(entry));
            if (begins && !partition.startsWith("__")) {
                node.begin(
                        partition,
                        Span.at(Details.micros(entry), Kind.PARTITION, partition, partition, entry.detail()));
            }
        }
    }
}

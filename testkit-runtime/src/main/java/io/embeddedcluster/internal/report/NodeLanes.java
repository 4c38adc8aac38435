package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.Vocabularies;
import io.embeddedcluster.internal.journal.Vocabulary;
import io.embeddedcluster.internal.report.PageFacts.Lane;
import io.embeddedcluster.internal.report.Span.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Learns from the journal when each node was down, which role it had, and which subjects it led, such as partitions. */
final class NodeLanes {

    /** The keys of spans. The key of a leadership is its subject. */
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
            Roles roles = new Roles(entry, node);
            Vocabularies.all().forEach(vocabulary -> vocabulary.readRole(entry, roles));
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

    /** Draws what one entry says about the roles of its node. */
    private final class Roles implements Vocabulary.Roles {

        private final JournalEntry entry;
        private final Spans node;
        private final long micros;

        Roles(JournalEntry entry, Spans node) {
            this.entry = entry;
            this.node = node;
            this.micros = Details.micros(entry);
        }

        @Override
        public void leads(String role) {
            node.begin(ROLE, Span.at(micros, Kind.LEADS, role, "", entry.detail()));
        }

        @Override
        public void leadsAlone(String role) {
            peers().forEach(peer -> peer.endIf(span -> span.label().equals(role), micros));
            leads(role);
        }

        /** {@return the lanes of the nodes whose names differ from the name of this node only by their numbers} */
        private Stream<Spans> peers() {
            String kind = entry.node().replaceAll("\\d+$", "");
            return nodes.entrySet().stream()
                    .filter(other -> other.getKey().startsWith(kind))
                    .map(Map.Entry::getValue);
        }

        @Override
        public void leadsByDefault(String role) {
            if (!node.lasts(ROLE)) {
                leads(role);
            }
        }

        @Override
        public void follows(String role) {
            node.begin(ROLE, Span.at(micros, Kind.FOLLOWS, role, "", entry.detail()));
        }

        @Override
        public void resigns() {
            node.end(ROLE, micros);
        }

        @Override
        public void takesOver(String subject) {
            peers().forEach(peer -> peer.end(subject, micros));
            beginsToLead(subject);
        }

        @Override
        public void beginsToLead(String subject) {
            stopsLeading(subject);
            node.begin(subject, Span.at(micros, Kind.PARTITION, subject, subject, entry.detail()));
        }

        @Override
        public void stopsLeading(String subject) {
            node.end(subject, micros);
        }
    }
}

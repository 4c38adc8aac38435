package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.report.Run.Lane;
import io.embeddedcluster.internal.report.Span.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Learns when each fault began and ended. A node that is down or paused counts as a fault. */
final class FaultSpans {

    /** The descriptions of schedules, of reactions to events, and of logs of requests. */
    private static final Pattern PLAN = Pattern.compile("faults\\.schedule\\(|(once|each time) when |record of ");

    /** Actions of a test that disturb at one moment. */
    private static final Set<String> MOMENTS =
            Set.of("reset", "wipe", "session-expire", "session-disconnect", "session-move");

    /** The entry {@code heal} has the description of the fault, and then this. */
    private static final String FIRED = " fired=";

    /** By description, oldest first: the same fault can be in force several times. */
    private final Map<String, Deque<Span>> active = new LinkedHashMap<>();

    private final List<Span> spans = new ArrayList<>();

    private FaultSpans() {}

    /** {@return all faults, by their beginning} */
    static List<Span> of(List<JournalEntry> journal, List<Lane> nodes, long endMicros) {
        FaultSpans faults = new FaultSpans();
        journal.forEach(faults::read);
        faults.active.values().forEach(same -> same.forEach(fault -> faults.spans.add(fault.until(endMicros))));
        nodes.forEach(faults::addOutages);
        faults.spans.sort(Comparator.comparingLong(Span::beginMicros));
        return faults.spans;
    }

    private void read(JournalEntry entry) {
        long micros = Details.micros(entry);
        if (entry.kind().equals("fault")) {
            Kind kind = PLAN.matcher(entry.detail()).lookingAt() ? Kind.PLAN : Kind.FAULT;
            active.computeIfAbsent(entry.detail(), description -> new ArrayDeque<>())
                    .add(Span.at(micros, kind, entry.detail(), "", ""));
        } else if (entry.kind().equals("heal")) {
            heal(entry.detail(), micros);
        } else if (MOMENTS.contains(entry.kind())) {
            String label = entry.node().equals("cluster") ? entry.kind() : entry.kind() + " of " + entry.node();
            spans.add(Span.at(micros, Kind.FAULT, label, "", entry.detail()));
        }
    }

    private void heal(String detail, long micros) {
        int end = detail.lastIndexOf(FIRED);
        Deque<Span> same = end < 0 ? null : active.get(detail.substring(0, end));
        if (same != null && !same.isEmpty()) {
            Span fault = same.remove();
            spans.add(
                    new Span(fault.kind(), fault.label(), "", detail.substring(end + 1), fault.beginMicros(), micros));
        }
    }

    private void addOutages(Lane node) {
        for (Span span : node.spans()) {
            if (span.kind() == Kind.DOWN || span.kind() == Kind.PAUSED) {
                spans.add(new Span(
                        Kind.FAULT, node.name() + " " + span.label(), "", "", span.beginMicros(), span.endMicros()));
            }
        }
    }
}

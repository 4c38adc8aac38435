package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.FaultEntries;
import io.embeddedcluster.internal.journal.Vocabularies;
import io.embeddedcluster.internal.report.Run.Lane;
import io.embeddedcluster.internal.report.Span.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Learns when each fault began and ended. A node that is down or paused counts as a fault. */
final class FaultSpans {

    /** Actions of a test that disturb at one moment. */
    private static final Set<String> MOMENTS = Vocabularies.all().stream()
            .flatMap(vocabulary -> vocabulary.momentaryFaults().stream())
            .collect(Collectors.toSet());

    private final List<Span> spans = new ArrayList<>();

    private FaultSpans() {}

    /** {@return all faults, by their beginning} */
    static List<Span> of(List<JournalEntry> journal, List<Lane> nodes, long endMicros) {
        FaultSpans faults = new FaultSpans();
        Map<Long, JournalEntry> heals = FaultEntries.heals(journal);
        journal.forEach(entry -> faults.read(entry, Optional.ofNullable(heals.get(entry.sequence())), endMicros));
        nodes.forEach(faults::addOutages);
        faults.spans.sort(Comparator.comparingLong(Span::beginMicros));
        return faults.spans;
    }

    private void read(JournalEntry entry, Optional<JournalEntry> heal, long endMicros) {
        long micros = Details.micros(entry);
        if (entry.kind().equals("fault")) {
            Kind kind = FaultEntries.PLAN.matcher(entry.detail()).lookingAt() ? Kind.PLAN : Kind.FAULT;
            String count = heal.map(end -> end.detail().substring(entry.detail().length() + 1))
                    .orElse("");
            spans.add(new Span(
                    kind,
                    entry.detail(),
                    "",
                    count,
                    micros,
                    heal.map(Details::micros).orElse(endMicros)));
        } else if (MOMENTS.contains(entry.kind())) {
            String label = entry.node().equals("cluster") ? entry.kind() : entry.kind() + " of " + entry.node();
            spans.add(Span.at(micros, Kind.FAULT, label, "", entry.detail()));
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

package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.journal.RecordedEntry;
import io.embeddedcluster.internal.journal.Vocabularies;
import io.embeddedcluster.internal.report.PageFacts.Lane;
import io.embeddedcluster.internal.report.Span.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Learns when each fault began and ended. A node that is down or paused counts as a fault. */
final class FaultSpans {

    /** Actions of a test that disturb at one moment. */
    private static final Set<String> MOMENTS = Vocabularies.all().stream()
            .flatMap(vocabulary -> vocabulary.momentaryFaults().stream())
            .collect(Collectors.toSet());

    private final List<Span> spans = new ArrayList<>();

    private final ToLongFunction<JournalEntry> exactMicros;

    private FaultSpans(ToLongFunction<JournalEntry> exactMicros) {
        this.exactMicros = exactMicros;
    }

    /** {@return all faults, by their beginning} */
    static List<Span> of(
            List<JournalEntry> journal, List<Lane> nodes, long endMicros, ToLongFunction<JournalEntry> exactMicros) {
        FaultSpans faults = new FaultSpans(exactMicros);
        Map<Long, JournalEntry> heals = FaultStep.ends(journal);
        journal.forEach(entry -> faults.read(entry, Optional.ofNullable(heals.get(entry.sequence())), endMicros));
        nodes.forEach(faults::addOutages);
        faults.spans.sort(Comparator.comparingLong(Span::beginMicros));
        return faults.spans;
    }

    private void read(JournalEntry entry, Optional<JournalEntry> heal, long endMicros) {
        long micros = Details.micros(entry);
        FaultStep step = RecordedEntry.of(entry).step().orElse(null);
        if (step instanceof FaultStep.Begin(String fault, FaultStep.Effect effect)) {
            String count = heal.flatMap(end -> FaultStep.of(end, FaultStep.End.class))
                    .map(FaultStep.End::count)
                    .orElse("");
            spans.add(new Span(
                    effect == FaultStep.Effect.PLAN ? Kind.PLAN : Kind.FAULT,
                    fault,
                    "",
                    count,
                    micros,
                    heal.map(Details::micros).orElse(endMicros)));
        } else if (step instanceof FaultStep.Hit hit) {
            addHit(exactMicros.applyAsLong(entry), hit);
        } else if (MOMENTS.contains(entry.kind())) {
            String label = entry.node().equals("cluster") ? entry.kind() : entry.kind() + " of " + entry.node();
            spans.add(Span.at(micros, Kind.FAULT, label, "", entry.detail()));
        }
    }

    /** A hit ends the wait of its fault. */
    private void addHit(long micros, FaultStep.Hit hit) {
        spans.replaceAll(
                span -> span.label().equals(hit.fault()) && span.endMicros() > micros ? span.until(micros) : span);
        spans.add(Span.at(micros, Kind.HIT, hit.title(), "", hit.story()));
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

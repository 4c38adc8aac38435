package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.FaultEntries;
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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Learns when each fault began and ended. A node that is down or paused counts as a fault. */
final class FaultSpans {

    /** Actions of a test that disturb at one moment. */
    private static final Set<String> MOMENTS = Vocabularies.all().stream()
            .flatMap(vocabulary -> vocabulary.momentaryFaults().stream())
            .collect(Collectors.toSet());

    /** The groups are the fault at its moment, as users write it; the name of the fault; and the request. */
    private static final Pattern AIM = Pattern.compile("^" + FaultEntries.AIM + "((\\S+) at ([^ ,]+).*, call \\d+)$");

    private final List<Span> spans = new ArrayList<>();

    /** The faults that still wait for their moments, as in {@code lose-answer at INCR of key count, call 1}. */
    private final List<MatchResult> aims = new ArrayList<>();

    private final ToLongFunction<JournalEntry> exactMicros;

    private FaultSpans(ToLongFunction<JournalEntry> exactMicros) {
        this.exactMicros = exactMicros;
    }

    /** {@return all faults, by their beginning} */
    static List<Span> of(
            List<JournalEntry> journal, List<Lane> nodes, long endMicros, ToLongFunction<JournalEntry> exactMicros) {
        FaultSpans faults = new FaultSpans(exactMicros);
        Map<Long, JournalEntry> heals = FaultEntries.heals(journal);
        journal.forEach(entry -> faults.read(entry, Optional.ofNullable(heals.get(entry.sequence())), endMicros));
        nodes.forEach(faults::addOutages);
        faults.spans.sort(Comparator.comparingLong(Span::beginMicros));
        return faults.spans;
    }

    private void read(JournalEntry entry, Optional<JournalEntry> heal, long endMicros) {
        long micros = Details.micros(entry);
        if (entry.kind().equals("fault")) {
            Kind kind = FaultEntries.isPlan(entry) ? Kind.PLAN : Kind.FAULT;
            String count = heal.map(end -> end.detail().substring(entry.detail().length() + 1))
                    .orElse("");
            spans.add(new Span(
                    kind,
                    entry.detail(),
                    "",
                    count,
                    micros,
                    heal.map(Details::micros).orElse(endMicros)));
            AIM.matcher(entry.detail()).results().forEach(aims::add);
        } else if (entry.kind().equals("heal")) {
            aims.removeIf(aim -> entry.detail().equals(aim.group() + FaultEntries.FIRED + 0));
        } else if (entry.kind().equals("fault-fired")) {
            aims.stream()
                    .filter(aim -> entry.detail().startsWith(aim.group(1) + FaultEntries.BEFORE_STORY))
                    .findFirst()
                    .ifPresent(aim -> addHit(entry, aim));
        } else if (MOMENTS.contains(entry.kind())) {
            String label = entry.node().equals("cluster") ? entry.kind() : entry.kind() + " of " + entry.node();
            spans.add(Span.at(micros, Kind.FAULT, label, "", entry.detail()));
        }
    }

    /** A hit ends the wait of its fault. */
    private void addHit(JournalEntry entry, MatchResult aim) {
        long micros = exactMicros.applyAsLong(entry);
        aims.remove(aim);
        spans.replaceAll(
                span -> span.label().equals(aim.group()) && span.endMicros() > micros ? span.until(micros) : span);
        String story = entry.detail().substring(aim.group(1).length() + FaultEntries.BEFORE_STORY.length());
        spans.add(Span.at(micros, Kind.HIT, aim.group(2) + " at " + aim.group(3), "", story));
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

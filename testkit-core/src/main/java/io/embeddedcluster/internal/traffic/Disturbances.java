package io.embeddedcluster.internal.traffic;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults that a test has injected into a cluster during its traffic. Immutable. */
public final class Disturbances {

    private static final int MOST_NAMED = 3;

    /** These actions of a test disturb nothing, or have a second entry. */
    private static final Set<String> HARMLESS = Set.of("start", "resume", "user-added", "scheduled-fault");

    private record Disturbance(String text, long beginMicros, long endMicros) {

        long distanceTo(long fromMicros, long toMicros) {
            return Math.max(0, Math.max(beginMicros - toMicros, fromMicros - endMicros));
        }

        @Override
        public String toString() {
            return text + " at " + seconds(beginMicros);
        }
    }

    private final List<Disturbance> all = new ArrayList<>();

    /**
     * Reads the journals of the clusters of the producer and of the consumer, which can be the same cluster.
     *
     * @param beginMicros when the traffic began, on the clock of the first journal; an earlier fault counts if it was still in force
     */
    public Disturbances(EventJournal ofProducer, EventJournal ofConsumer, long beginMicros) {
        for (EventJournal journal : Stream.of(ofProducer, ofConsumer).distinct().toList()) {
            List<JournalEntry> entries = journal.entries();
            Map<Long, JournalEntry> heals = FaultStep.ends(entries);
            entries.forEach(entry -> disturbanceOf(
                            entry, heals, each -> ofProducer.microsFrom(journal, Details.micros(each)))
                    .filter(disturbance -> disturbance.endMicros() >= beginMicros)
                    .ifPresent(all::add));
        }
    }

    private static Optional<Disturbance> disturbanceOf(
            JournalEntry entry, Map<Long, JournalEntry> heals, ToLongFunction<JournalEntry> clock) {
        long micros = clock.applyAsLong(entry);
        Optional<FaultStep> step = FaultStep.of(entry, FaultStep.class);
        if (step.isEmpty()) {
            String text =
                    entry.kind() + (entry.node().equals("cluster") ? " " + entry.detail() : " of " + entry.node());
            return entry.isByTest() && !HARMLESS.contains(entry.kind())
                    ? Optional.of(new Disturbance(text, micros, micros))
                    : Optional.empty();
        }
        return switch (step.get()) {
            case FaultStep.Begin begin
            when begin.effect() == FaultStep.Effect.STEADY || begin.effect() == FaultStep.Effect.UNSEEN -> {
                JournalEntry heal = heals.get(entry.sequence());
                yield Optional.of(new Disturbance(
                        begin.fault(), micros, heal == null ? Long.MAX_VALUE : clock.applyAsLong(heal)));
            }
            case FaultStep.Firing firing -> Optional.of(new Disturbance(firing.fault(), micros, micros));
            case FaultStep.Hit hit -> Optional.of(new Disturbance(hit.title(), micros, micros));
            default -> Optional.empty();
        };
    }

    /** {@return a sentence that names the faults that were nearest to a span of time} */
    String around(long fromMicros, long toMicros) {
        if (all.isEmpty()) {
            return "The test has injected no fault during the traffic.";
        }
        Map<String, Disturbance> nearest = all.stream()
                .sorted(Comparator.comparingLong(each -> each.distanceTo(fromMicros, toMicros)))
                .collect(
                        Collectors.toMap(Disturbance::text, each -> each, (first, later) -> first, LinkedHashMap::new));
        return nearest.values().stream()
                .limit(MOST_NAMED)
                .sorted(Comparator.comparingLong(Disturbance::beginMicros))
                .map(Disturbance::toString)
                .collect(Collectors.joining("; ", "Nearest faults: ", "."));
    }

    static String seconds(long micros) {
        return String.format(Locale.ROOT, "%.3f s", micros / 1e6);
    }
}

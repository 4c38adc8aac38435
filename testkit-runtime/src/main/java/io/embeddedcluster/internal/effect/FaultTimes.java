package io.embeddedcluster.internal.effect;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.FaultStep;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The times at which a test has disturbed its clusters or its application. It reads the journal at the first question. Threading: one thread. */
public final class FaultTimes {

    private static final long MICROS_PER_MILLI = 1_000;
    private static final Set<String> KINDS = Set.of(
            "fault", "fault-fired", "reset", "kill", "shutdown", "pause", "resume", "power-loss", "vanish", "wipe");

    private record Span(long firstMillis, long lastMillis) {}

    private final Supplier<List<JournalEntry>> journal;
    private final LongUnaryOperator toJournalMicros;
    private @Nullable List<Span> spans;

    /** Makes the times of a journal, with a function that converts the times of the questions to its clock. */
    public FaultTimes(Supplier<List<JournalEntry>> journal, LongUnaryOperator toJournalMicros) {
        this.journal = journal;
        this.toJournalMicros = toJournalMicros;
    }

    /** {@return the faults of a journal that has the clock of the questions} */
    public static FaultTimes of(Supplier<List<JournalEntry>> journal) {
        return new FaultTimes(journal, LongUnaryOperator.identity());
    }

    /** {@return whether a fault has come or has been in force between two times} */
    boolean hasFault(long beginMicros, long endMicros) {
        if (spans == null) {
            spans = spans(journal.get());
        }
        long beginMillis = toJournalMicros.applyAsLong(beginMicros) / MICROS_PER_MILLI;
        long endMillis = toJournalMicros.applyAsLong(endMicros) / MICROS_PER_MILLI;
        return spans.stream().anyMatch(span -> span.firstMillis() <= endMillis && beginMillis <= span.lastMillis());
    }

    private static boolean isPlan(JournalEntry entry) {
        return FaultStep.of(entry, FaultStep.Begin.class)
                .filter(begin -> begin.effect() == FaultStep.Effect.PLAN)
                .isPresent();
    }

    private static List<Span> spans(List<JournalEntry> entries) {
        Map<Long, JournalEntry> heals = FaultStep.ends(entries);
        return entries.stream()
                .filter(entry -> KINDS.contains(entry.kind()) && !isPlan(entry))
                .map(entry -> {
                    JournalEntry end = entry.kind().equals("fault") ? heals.get(entry.sequence()) : entry;
                    return new Span(entry.clusterMillis(), end == null ? Long.MAX_VALUE : end.clusterMillis());
                })
                .toList();
    }
}

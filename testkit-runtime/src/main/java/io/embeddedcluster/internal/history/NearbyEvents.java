package io.embeddedcluster.internal.history;

import io.embeddedcluster.history.JournalEntry;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Selects the entries of a journal that may explain a finding: what the test did, and some kinds of events. Threading: immutable. */
public final class NearbyEvents {

    private static final int BEFORE = 6;

    /** A write is lost by an election that comes after its acknowledgement. */
    private static final int AFTER = 4;

    private static final long MICROS_PER_MILLI = 1_000;

    private final List<JournalEntry> candidates;

    /** Keeps the entries of the test, the faults that have fired, and the entries of these kinds. */
    public NearbyEvents(List<JournalEntry> journal, Set<String> kinds) {
        this(journal, entry -> kinds.contains(entry.kind()));
    }

    /** Keeps the entries of the test, the faults that have fired, and the entries that the condition accepts. */
    public NearbyEvents(List<JournalEntry> journal, Predicate<JournalEntry> isRelated) {
        candidates = journal.stream()
                .filter(entry -> entry.isByTest() || entry.kind().equals("fault-fired") || isRelated.test(entry))
                .toList();
    }

    /** {@return the last few entries up to this time and the first few after it, oldest first} */
    public List<JournalEntry> around(long micros) {
        int end = (int) candidates.stream()
                .takeWhile(entry -> entry.clusterMillis() <= micros / MICROS_PER_MILLI)
                .count();
        return candidates.subList(Math.max(0, end - BEFORE), Math.min(candidates.size(), end + AFTER));
    }
}

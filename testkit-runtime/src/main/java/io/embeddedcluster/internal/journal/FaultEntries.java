package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.JournalEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the entries {@code fault} and {@code heal} of a journal. */
public final class FaultEntries {

    /** Begins the description of a fault that waits for a moment. */
    public static final String AIM = "wait for the moment of ";

    /** Matches the descriptions of schedules, of faults that wait for an event or a moment, and of logs of requests. */
    public static final Pattern PLAN = Pattern.compile("faults\\.schedule\\(|(once|each time) when |record of |" + AIM);

    /** The entry {@code heal} has the description of the fault, then this text, and then a count. */
    public static final String FIRED = " fired=";

    private FaultEntries() {}

    /** {@return the entry {@code heal} of each fault that has ended, by the sequence of its entry {@code fault}} */
    public static Map<Long, JournalEntry> heals(List<JournalEntry> journal) {
        // The same fault can be in force several times.
        Map<String, Deque<Long>> active = new HashMap<>();
        Map<Long, JournalEntry> heals = new HashMap<>();
        for (JournalEntry entry : journal) {
            int end = entry.detail().lastIndexOf(FIRED);
            if (entry.kind().equals("fault")) {
                active.computeIfAbsent(entry.detail(), description -> new ArrayDeque<>())
                        .add(entry.sequence());
            } else if (entry.kind().equals("heal") && end >= 0) {
                Optional.ofNullable(active.get(entry.detail().substring(0, end)))
                        .map(Deque::poll)
                        .ifPresent(fault -> heals.put(fault, entry));
            }
        }
        return heals;
    }
}

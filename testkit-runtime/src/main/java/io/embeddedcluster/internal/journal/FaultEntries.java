package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.JournalEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the entries {@code fault} and {@code heal} of a journal. Such an entry has only the description of its fault. So a fault that a reader must
 * recognize takes the words of its description from this class.
 */
public final class FaultEntries {

    /** Begins the description of a fault that waits for a moment. */
    public static final String AIM = "wait for the moment of ";

    /** When such a fault comes, its entry {@code fault-fired} has the fault with its moment, then this text, and then what has happened. */
    public static final String BEFORE_STORY = ": ";

    /** Begins the description of a schedule. */
    public static final String SCHEDULE = "faults.schedule(";

    /** Begins the description of a reaction to the next event. */
    public static final String REACTION = "once when ";

    /** Begins the description of a reaction to each event. */
    public static final String LASTING_REACTION = "each time when ";

    /** The action in the description of a log of requests. */
    public static final String LOG = "record";

    /** Begins the description of a fault of a clock. */
    public static final String CLOCK = "clock of ";

    /** Begins the description of a fault of a certificate. */
    public static final String CERTIFICATE = "certificate of ";

    /** The kind of a further entry, which names a node whose disk begins to report syncs that do not happen. */
    public static final String LYING_DISK = "disk-lies";

    /** The entry {@code heal} has the description of the fault, then this text, and then a count. */
    public static final String FIRED = " fired=";

    private static final String OF = " of ";
    private static final String AT = " at ";
    private static final List<String> PLANS = List.of(AIM, SCHEDULE, REACTION, LASTING_REACTION, LOG + OF);
    private static final Pattern WITH_FIRINGS =
            Pattern.compile(Pattern.quote(AT) + "\\[|" + Pattern.quote(OF) + "\\[.*]" + Pattern.quote(AT));

    private FaultEntries() {}

    /** {@return the description of a fault of requests or of a crash} Either the target or the place is a list of nodes in brackets. */
    public static String withFirings(Object action, Object target, Object place) {
        return action + OF + target + AT + place;
    }

    /** {@return whether the journal has a further entry each time that this fault fires} */
    public static boolean hasFirings(JournalEntry fault) {
        return WITH_FIRINGS.matcher(fault.detail()).find();
    }

    /** {@return whether an entry is about a schedule, a log of requests, or a fault that waits for an event or a moment} */
    public static boolean isPlan(JournalEntry fault) {
        return PLANS.stream().anyMatch(fault.detail()::startsWith);
    }

    /** {@return whether a history can show the effect of a fault} A plan is no fault itself. */
    public static boolean leavesTrace(JournalEntry fault) {
        return !isPlan(fault) && Stream.of(CLOCK, CERTIFICATE).noneMatch(fault.detail()::startsWith);
    }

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

package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.JournalEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A step in the life of a fault. The readers of a journal use the parts of a step, and never the words of its entry. */
public sealed interface FaultStep {

    /** How a fault acts. */
    enum Effect {
        /** It disturbs from its beginning to its end. */
        STEADY,
        /** It disturbs only when it fires, and each {@link Firing} has an entry. */
        FIRINGS,
        /** It disturbs a clock or a certificate, which no history shows. */
        UNSEEN,
        /** It disturbs nothing itself: a schedule, a log of requests, or a wait for an event or a moment. */
        PLAN
    }

    /** {@return the description of the fault, which is equal in all its steps} */
    String fault();

    /** {@return the kind of the entry} */
    String kind();

    /** {@return the detail of the entry} */
    String detail();

    /** A test has injected a fault. */
    record Begin(String fault, Effect effect) implements FaultStep {

        @Override
        public String kind() {
            return "fault";
        }

        @Override
        public String detail() {
            return fault;
        }
    }

    /** A fault has hit one request, message or event. */
    record Firing(String fault, String detail) implements FaultStep {

        @Override
        public String kind() {
            return "fault-fired";
        }
    }

    /**
     * The moment of a fault has come.
     *
     * @param title the fault and the request, as in {@code lose-answer at ACK}
     * @param aim the fault at its moment, as users write it
     * @param story what has happened
     */
    record Hit(String fault, String title, String aim, String story) implements FaultStep {

        @Override
        public String kind() {
            return "fault-fired";
        }

        @Override
        public String detail() {
            return aim + ": " + story;
        }
    }

    /** A fault has ended. */
    record End(String fault, long timesFired) implements FaultStep {

        @Override
        public String kind() {
            return "heal";
        }

        @Override
        public String detail() {
            return fault + " " + count();
        }

        /** {@return how often the fault has fired, as a detail} */
        public String count() {
            return "fired=" + timesFired;
        }
    }

    /** {@return the step of an entry, if the step has this type} */
    static <T extends FaultStep> Optional<T> of(JournalEntry entry, Class<T> type) {
        return RecordedEntry.of(entry).step().filter(type::isInstance).map(type::cast);
    }

    /** {@return the entry that ends each fault, by the sequence of the entry that begins it} */
    static Map<Long, JournalEntry> ends(List<JournalEntry> journal) {
        // The same fault can be in force several times.
        Map<String, Deque<Long>> active = new HashMap<>();
        Map<Long, JournalEntry> ends = new HashMap<>();
        for (JournalEntry entry : journal) {
            of(entry, Begin.class)
                    .ifPresent(begin -> active.computeIfAbsent(begin.fault(), any -> new ArrayDeque<>())
                            .add(entry.sequence()));
            of(entry, End.class)
                    .map(end -> active.get(end.fault()))
                    .map(Deque::poll)
                    .ifPresent(begin -> ends.put(begin, entry));
        }
        return ends;
    }
}

package io.embeddedcluster.internal.delivery;

import io.embeddedcluster.history.JournalEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects the entries of the journal that may explain a finding: what the test did, and what happened to its partition and its group. */
final class Causes {

    private static final int BEFORE = 6;

    /** A record is lost by an election that comes after its acknowledgement. */
    private static final int AFTER = 4;

    private static final long MICROS_PER_MILLI = 1_000;

    private static final Set<String> KINDS = Set.of(
            "fault-fired",
            "leader-elected",
            "leader-lost",
            "log-truncated",
            "isr-changed",
            "group-rebalanced",
            "member-left",
            "member-expelled");

    private final List<JournalEntry> candidates;
    private final Map<List<String>, List<JournalEntry>> bySubject = new HashMap<>();

    Causes(List<JournalEntry> journal) {
        candidates = journal.stream()
                .filter(entry -> entry.isByTest() || KINDS.contains(entry.kind()))
                .toList();
    }

    List<JournalEntry> of(Story story) {
        if (story.subject().isEmpty()) {
            return List.of();
        }
        List<JournalEntry> related = bySubject.computeIfAbsent(
                List.of("topicPartition=" + story.subject() + " ", "group=" + story.group() + " "), this::related);
        int end = Search.firstIndex(related, entry -> entry.clusterMillis() > story.endMicros() / MICROS_PER_MILLI);
        return related.subList(Math.max(0, end - BEFORE), Math.min(related.size(), end + AFTER));
    }

    private List<JournalEntry> related(List<String> prefixes) {
        return candidates.stream()
                .filter(entry -> entry.isByTest()
                        || entry.kind().equals("fault-fired")
                        || prefixes.stream().anyMatch(entry.detail()::startsWith))
                .toList();
    }
}

package io.embeddedcluster.internal.delivery;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.history.NearbyEvents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects the entries of the journal that may explain a finding: what the test did, and what happened to its partition and its group. */
final class Causes {

    private static final Set<String> KINDS = Set.of(
            "leader-elected",
            "leader-lost",
            "log-truncated",
            "isr-changed",
            "group-rebalanced",
            "member-left",
            "member-expelled");

    private final List<JournalEntry> journal;
    private final Map<List<String>, NearbyEvents> bySubject = new HashMap<>();

    Causes(List<JournalEntry> journal) {
        this.journal = journal;
    }

    List<JournalEntry> of(Story story) {
        if (story.subject().isEmpty()) {
            return List.of();
        }
        List<String> prefixes = List.of("topicPartition=" + story.subject() + " ", "group=" + story.group() + " ");
        return bySubject.computeIfAbsent(prefixes, this::related).around(story.endMicros());
    }

    private NearbyEvents related(List<String> prefixes) {
        return new NearbyEvents(
                journal,
                entry -> KINDS.contains(entry.kind()) && prefixes.stream().anyMatch(entry.detail()::startsWith));
    }
}

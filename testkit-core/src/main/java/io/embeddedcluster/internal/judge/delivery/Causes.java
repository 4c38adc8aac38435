package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.history.CauseSearch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a story the entries of the journal that belong to it: what happened to its partition or its group, and what the test did to its nodes. */
final class Causes {

    private static final long MICROS_PER_MILLI = 1_000;
    private static final Pattern TOPIC = Pattern.compile(" topic=([\\w.-]+)");
    private static final Set<String> KINDS = Set.of(
            "leader-elected",
            "leader-lost",
            "log-truncated",
            "isr-changed",
            "group-rebalanced",
            "member-left",
            "member-expelled",
            "records-released",
            "records-archived",
            "transaction-aborted");

    private final CauseSearch search;

    Causes(List<JournalEntry> journal) {
        search = new CauseSearch(journal, KINDS, Set.of("isr-changed"));
    }

    Finding explain(FindingKind kind, Finding.Status status, Story story) {
        Optional<JournalEntry> decision =
                story.decision().flatMap(known -> search.first(known.fromMicros(), known.event()));
        long beginMicros =
                Math.min(story.beginMicros(), decision.map(Causes::micros).orElse(Long.MAX_VALUE));
        long endMicros =
                Math.max(story.endMicros(), decision.map(Causes::micros).orElse(0L));
        String prefix = story.group().isEmpty() ? "topicPartition=" + story.subject() : "group=" + story.group();
        Predicate<JournalEntry> isRelated = entry -> KINDS.contains(entry.kind())
                ? entry.detail().startsWith(prefix + " ") || decision.equals(Optional.of(entry))
                : !isAboutAnotherTopic(entry, story);
        List<JournalEntry> causes =
                story.subject().isEmpty() ? List.of() : search.of(story.parties(), beginMicros, endMicros, isRelated);
        return new Finding(
                kind.toString(), status, story.text(), story.subject(), story.client(), beginMicros, endMicros, causes);
    }

    private static long micros(JournalEntry entry) {
        return entry.clusterMillis() * MICROS_PER_MILLI;
    }

    private static boolean isAboutAnotherTopic(JournalEntry fault, Story story) {
        Matcher topic = TOPIC.matcher(fault.detail());
        return topic.find() && !story.subject().matches(Pattern.quote(topic.group(1)) + "-\\d+");
    }
}

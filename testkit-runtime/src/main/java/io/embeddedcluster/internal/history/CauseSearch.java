package io.embeddedcluster.internal.history;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.FaultStep;
import io.embeddedcluster.internal.journal.RecordedEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the entries of a journal that belong to a finding. An entry must concern one of the finding's nodes or clients, and must have
 * happened or been in force between the beginning and the end of the finding.
 *
 * <p>Threading: one thread.
 */
public final class CauseSearch {

    private static final int MAX_CAUSES = 10;
    private static final long MICROS_PER_MILLI = 1_000;
    private static final Pattern NAME = Pattern.compile("\\w+(?:-\\w+)*");
    private static final Pattern CLIENT = Pattern.compile(" clientId=(.+)$");
    private static final Set<String> OUTAGES = Set.of("kill", "shutdown", "pause", "power-loss", "vanish", "wipe");
    private static final Set<String> RETURNS = Set.of("start", "resume");

    private final List<JournalEntry> entries;
    private final Set<String> lastingKinds;
    private final Set<String> allNodes;

    /** The entry {@code heal} of each fault that has ended, by the sequence of its entry {@code fault}. */
    private final Map<Long, JournalEntry> heals;

    /**
     * Prepares the search.
     *
     * @param kinds the events of nodes that can belong to a finding
     * @param lastingKinds the kinds that describe a state, which lasts until the next related event
     */
    public CauseSearch(List<JournalEntry> journal, Set<String> kinds, Set<String> lastingKinds) {
        this.entries = journal.stream()
                .filter(entry -> entry.isByTest() || entry.kind().equals("fault-fired") || kinds.contains(entry.kind()))
                .toList();
        this.lastingKinds = lastingKinds;
        this.allNodes = journal.stream()
                .map(JournalEntry::node)
                .filter(node -> !node.equals("cluster"))
                .collect(Collectors.toSet());
        this.heals = FaultStep.ends(entries);
    }

    private static Stream<String> namesIn(String text) {
        return NAME.matcher(text).results().map(MatchResult::group);
    }

    /** {@return the first event from this time on that the condition accepts} */
    public Optional<JournalEntry> first(long fromMicros, Predicate<JournalEntry> condition) {
        return entries.stream()
                .filter(entry -> entry.clusterMillis() >= fromMicros / MICROS_PER_MILLI && condition.test(entry))
                .findFirst();
    }

    /** {@return the finding with the causes about the nodes that its story names} */
    public Finding explain(Finding finding) {
        return new Finding(
                finding.name(),
                finding.status(),
                finding.story(),
                finding.subject(),
                finding.client(),
                finding.beginMicros(),
                finding.endMicros(),
                of(finding.story(), finding.beginMicros(), finding.endMicros()));
    }

    /** {@return the causes of a finding about the nodes that its story names, oldest first} */
    public List<JournalEntry> of(String story, long beginMicros, long endMicros) {
        Set<String> nodes = namesIn(story).filter(allNodes::contains).collect(Collectors.toSet());
        return of(
                nodes,
                beginMicros,
                endMicros,
                event -> event.node().equals("cluster") || event.isByTest() || nodes.contains(event.node()));
    }

    /**
     * Returns the last few causes of a finding, oldest first.
     *
     * @param parties the nodes and the client ids of the finding
     * @param isRelated accepts the events of nodes that concern the finding, and refuses faults that concern something else
     */
    public List<JournalEntry> of(
            Set<String> parties, long beginMicros, long endMicros, Predicate<JournalEntry> isRelated) {
        Selection selection = new Selection(parties, beginMicros / MICROS_PER_MILLI);
        for (int i = entries.size() - 1; i >= 0 && selection.causes.size() < MAX_CAUSES; i--) {
            JournalEntry entry = entries.get(i);
            if (entry.clusterMillis() <= endMicros / MICROS_PER_MILLI
                    && isRelated.test(entry)
                    && selection.accepts(entry)) {
                selection.causes.addFirst(entry);
            }
        }
        return List.copyOf(selection.causes);
    }

    /** Goes through the journal from the end of a finding backwards. */
    private final class Selection {

        private final Deque<JournalEntry> causes = new ArrayDeque<>();
        private final Set<String> parties;
        private final long beginMillis;
        private final Set<FaultStep> firings = new HashSet<>();

        /** The nodes whose state at the beginning of the finding is known. */
        private final Set<String> settled = new HashSet<>();

        private boolean isStateKnown;

        Selection(Set<String> parties, long beginMillis) {
            this.parties = parties;
            this.beginMillis = beginMillis;
        }

        boolean accepts(JournalEntry entry) {
            boolean isEarlier = entry.clusterMillis() < beginMillis;
            FaultStep step = RecordedEntry.of(entry).step().orElse(null);
            if (step instanceof FaultStep.Firing || step instanceof FaultStep.Hit) {
                return !isEarlier && concernsParties(entry) && firings.add(step);
            }
            if (step instanceof FaultStep.Begin begin) {
                return acceptsFault(entry, begin);
            }
            if (OUTAGES.contains(entry.kind()) || RETURNS.contains(entry.kind())) {
                return parties.contains(entry.node())
                        && (!isEarlier || (settled.add(entry.node()) && OUTAGES.contains(entry.kind())));
            }
            if (entry.isByTest()) {
                return !isEarlier && entry.kind().equals("reset") && concernsParties(entry);
            }
            return acceptsEvent(entry, isEarlier);
        }

        private boolean acceptsEvent(JournalEntry event, boolean isEarlier) {
            boolean isAccepted = !isEarlier || (!isStateKnown && lastingKinds.contains(event.kind()));
            isStateKnown |= isEarlier;
            return isAccepted;
        }

        private boolean acceptsFault(JournalEntry entry, FaultStep.Begin begin) {
            return switch (begin.effect()) {
                case PLAN, UNSEEN -> false;
                case FIRINGS ->
                    firings.stream().anyMatch(firing -> firing.fault().equals(begin.fault()));
                case STEADY -> concernsParties(entry) && !wasOver(heals.get(entry.sequence()));
            };
        }

        /** {@return whether a fault has ended before the finding, or without any effect} */
        private boolean wasOver(@Nullable JournalEntry heal) {
            return heal != null
                    && (heal.clusterMillis() < beginMillis
                            || FaultStep.of(heal, FaultStep.End.class)
                                            .orElseThrow()
                                            .timesFired()
                                    == 0);
        }

        /** An entry that names neither a client nor a node, such as that of a planted bug, concerns all. */
        private boolean concernsParties(JournalEntry entry) {
            Matcher client = CLIENT.matcher(entry.detail());
            if (client.find()) {
                return parties.contains(client.group(1));
            }
            String text = entry.node() + " " + entry.detail();
            return namesIn(text).anyMatch(parties::contains) || namesIn(text).noneMatch(allNodes::contains);
        }
    }
}

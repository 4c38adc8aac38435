package io.embeddedcluster.internal.world;

import io.embeddedcluster.fault.ClusterNode;
import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.History;
import io.embeddedcluster.history.Journal;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.catalog.Place;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.effect.ReportedEffect;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.history.Hints;
import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.RateCounter.Rate;
import io.embeddedcluster.internal.journal.RecordedEntry;
import io.embeddedcluster.internal.report.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The journals and histories of all members of a world, on the clock of the first member. Entries keep the order in which they were written.
 *
 * <p>Threading: any thread but an event loop.
 */
public final class WorldTimeline implements Timeline, Journal {

    private final Supplier<List<ClusterParts>> members;

    WorldTimeline(Supplier<List<ClusterParts>> members) {
        this.members = members;
    }

    private EventJournal clock() {
        return members.get().get(0).engine().journal();
    }

    @Override
    public long seed() {
        return members.get().get(0).cluster().seed();
    }

    @Override
    public long nowMicros() {
        return clock().nowMicros();
    }

    @Override
    public String describe() {
        return members.get().stream()
                .map(member -> member.cluster().describe().stripTrailing())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public List<String> nodeNames() {
        return members.get().stream()
                .flatMap(member -> member.nodes().stream())
                .map(ClusterNode::name)
                .toList();
    }

    @Override
    public List<JournalEntry> entries() {
        EventJournal clock = clock();
        List<JournalEntry> entries = new ArrayList<>();
        for (ClusterParts member : members.get()) {
            EventJournal journal = member.engine().journal();
            journal.numbered()
                    .forEach(each -> entries.add(
                            moved(each.entry(), each.number(), clock.microsFrom(journal, each.micros()) / 1_000)));
        }
        entries.sort(Comparator.comparingLong(JournalEntry::sequence));
        for (int i = 1; i < entries.size(); i++) {
            // While a clock stands still, its times are less exact than the order.
            JournalEntry entry = entries.get(i);
            entries.set(
                    i,
                    moved(
                            entry,
                            entry.sequence(),
                            Math.max(entry.clusterMillis(), entries.get(i - 1).clusterMillis())));
        }
        return entries;
    }

    private static JournalEntry moved(JournalEntry entry, long sequence, long millis) {
        return RecordedEntry.of(entry).at(sequence, millis);
    }

    @Override
    public List<JournalEntry> last(int count) {
        List<JournalEntry> all = entries();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    @Override
    public long droppedCount() {
        return members.get().stream()
                .mapToLong(member -> member.engine().journal().droppedCount())
                .sum();
    }

    /** Lets all members record their history. */
    public void start() {
        members.get().forEach(member -> member.history().ifPresent(History::start));
    }

    @Override
    public boolean isRecording() {
        return members.get().stream()
                .anyMatch(member -> member.recordedHistory().isPresent());
    }

    void clear() {
        for (ClusterParts member : members.get()) {
            member.history().ifPresent(History::clear);
            member.engine().effects().clear();
        }
    }

    @Override
    public List<Operation> operations() {
        EventJournal clock = clock();
        List<Operation> all = new ArrayList<>();
        for (ClusterParts member : members.get()) {
            EventJournal journal = member.engine().journal();
            Stream.concat(
                            member.recordedHistory().stream()
                                    .flatMap(history -> history.operations().stream())
                                    .filter(each -> !each.function().equals(ReportedEffect.FUNCTION)),
                            member.engine().effects().all().stream().map(ReportedEffect::view))
                    .forEach(each -> all.add(
                            journal == clock
                                    ? each
                                    : new Operation(
                                            each.client(),
                                            each.node(),
                                            each.function(),
                                            each.subject(),
                                            each.detail(),
                                            each.outcome(),
                                            clock.microsFrom(journal, each.beginMicros()),
                                            clock.microsFrom(journal, each.endMicros()))));
        }
        all.sort(Comparator.comparingLong(Operation::beginMicros));
        return all;
    }

    @Override
    public List<MessageStory> stories() {
        EventJournal clock = clock();
        return members.get().stream()
                .filter(member -> member.recordedHistory().isPresent())
                .flatMap(member -> member.engine().sources().stream()
                        .flatMap(sources -> sources.stories().stream())
                        .map(story -> story.at(
                                micros -> clock.microsFrom(member.engine().journal(), micros))))
                .toList();
    }

    @Override
    public List<Rate> rates() {
        EventJournal clock = clock();
        return members.get().stream()
                .map(member -> member.engine().journal())
                .flatMap(journal -> journal.rates().stream()
                        .map(rate -> rate.beginningAt(clock.microsFrom(journal, rate.beginMicros()))))
                .toList();
    }

    @Override
    public Optional<Map<String, List<String>>> storedValues() {
        Map<String, List<String>> all = new TreeMap<>();
        for (ClusterParts member : members.get()) {
            Optional<Map<Place, List<String>>> places = member.data().values();
            if (places.isEmpty()) {
                return Optional.empty();
            }
            places.get()
                    .forEach((place, values) -> all.computeIfAbsent(place.toString(), first -> new ArrayList<>())
                            .addAll(values));
        }
        return Optional.of(all);
    }

    @Override
    public long microsOf(JournalEntry entry) {
        return members.get().stream()
                .map(member -> member.engine().journal())
                .flatMap(journal -> journal.numbered().stream()
                        .filter(each -> each.number() == entry.sequence())
                        .map(each -> clock().microsFrom(journal, each.micros())))
                .findFirst()
                .orElseGet(() -> Timeline.super.microsOf(entry));
    }

    /** {@return the findings of the clusters that record a history, and of the latest checks of effects} */
    @Override
    public List<Finding> findings() {
        return members.get().stream()
                .flatMap(member -> findingsOf(member, false).stream())
                .sorted(Comparator.comparing(Finding::status))
                .toList();
    }

    /**
     * Returns the findings of one member, the most serious first.
     *
     * @param withHints whether the {@link Hints} follow
     */
    public List<Finding> findingsOf(ClusterParts member, boolean withHints) {
        Set<Finding> findings = new LinkedHashSet<>(member.engine().effects().findings());
        member.recordedHistory().ifPresent(history -> {
            findings.addAll(history.findings());
            if (withHints && history instanceof Hints more) {
                findings.addAll(more.hints());
            }
        });
        return onOwnClock(
                member,
                findings.stream().sorted(Comparator.comparing(Finding::status)).toList());
    }

    /** {@return findings of a member with the times and the journal entries of the world} */
    List<Finding> onOwnClock(ClusterParts member, List<Finding> findings) {
        EventJournal clock = clock();
        EventJournal journal = member.engine().journal();
        Map<JournalEntry, JournalEntry> entries = new HashMap<>();
        if (!findings.isEmpty()) {
            journal.numbered()
                    .forEach(each -> entries.put(
                            each.entry(),
                            moved(each.entry(), each.number(), clock.microsFrom(journal, each.micros()) / 1_000)));
        }
        return findings.stream()
                .map(each -> new Finding(
                        each.name(),
                        each.status(),
                        each.story(),
                        each.subject(),
                        each.client(),
                        clock.microsFrom(journal, each.beginMicros()),
                        clock.microsFrom(journal, each.endMicros()),
                        each.causes().stream()
                                .map(cause -> entries.getOrDefault(cause, cause))
                                .toList()))
                .toList();
    }
}

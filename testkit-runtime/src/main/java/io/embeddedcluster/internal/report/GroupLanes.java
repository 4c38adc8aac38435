package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.journal.Vocabularies;
import io.embeddedcluster.internal.journal.Vocabulary;
import io.embeddedcluster.internal.report.PageFacts.Lane;
import io.embeddedcluster.internal.report.Span.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Learns which client owned each subject in each group: the client that got the subject last, until it gets other subjects or is no longer a member. If
 * the owners of a group are unknown, its lane shows the members.
 */
final class GroupLanes implements Vocabulary.Members {

    /** A change of the lane of a group. */
    private record Change(String group, long micros, boolean isOfMembers, Consumer<Spans> action) {}

    private final List<Change> changes = new ArrayList<>();
    private final Set<String> withOwners = new HashSet<>();

    private final long endMicros;

    private GroupLanes(long endMicros) {
        this.endMicros = endMicros;
    }

    /** {@return a lane for each group, by name} */
    static List<Lane> of(List<JournalEntry> journal, List<Operation> operations, long endMicros) {
        GroupLanes lanes = new GroupLanes(endMicros);
        Vocabularies.all().forEach(vocabulary -> vocabulary.readGroups(journal, operations, lanes));
        Map<String, Spans> groups = new TreeMap<>();
        lanes.changes.stream()
                .filter(change -> !change.isOfMembers() || !lanes.withOwners.contains(change.group()))
                .sorted(Comparator.comparingLong(Change::micros))
                .forEach(change -> change.action().accept(groups.computeIfAbsent(change.group(), name -> new Spans())));
        return groups.entrySet().stream()
                .map(group -> new Lane(group.getKey(), group.getValue().until(endMicros)))
                .toList();
    }

    @Override
    public void owns(long micros, String group, String client, List<String> subjects, String round) {
        withOwners.add(group);
        changes.add(new Change(group, micros, false, lane -> {
            lane.endIf(
                    span -> span.label().equals(client)
                            && !span.detail().equals(round)
                            && !subjects.contains(span.subject()),
                    micros);
            subjects.forEach(subject -> lane.begin(subject, Span.at(micros, Kind.MEMBER, client, subject, round)));
        }));
    }

    @Override
    public void has(long micros, String group, List<String> members) {
        changes.add(new Change(group, micros, true, lane -> {
            lane.endIf(span -> !members.contains(span.label()), micros);
            members.forEach(member -> lane.begin(member, Span.at(micros, Kind.MEMBER, member, "", "")));
        }));
    }

    @Override
    public void holds(String group, Operation delivery, long untilMicros, String records) {
        Span lock = Span.at(delivery.endMicros(), Kind.LOCK, delivery.client(), delivery.subject(), records);
        changes.add(new Change(
                group, lock.beginMicros(), false, lane -> lane.add(lock.until(Math.min(untilMicros, endMicros)))));
    }

    @Override
    public void left(long micros, String group, String client) {
        changes.add(new Change(
                group, micros, false, lane -> lane.endIf(span -> span.label().equals(client), micros)));
    }
}

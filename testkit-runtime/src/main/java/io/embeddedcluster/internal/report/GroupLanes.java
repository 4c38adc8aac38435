package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.report.Run.Lane;
import io.embeddedcluster.internal.report.Span.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Learns which client owned each partition in each group: the client that got the partition last, until it gets other partitions or is no
 * longer a member. If the history has no assignment for a group, the lane shows the members that the journal names.
 */
final class GroupLanes {

    /** A change of the lane of a group. */
    private record Change(String group, long micros, Consumer<Spans> action) {}

    private GroupLanes() {}

    /** {@return a lane for each group, by name} */
    static List<Lane> of(List<JournalEntry> journal, List<Operation> operations, long endMicros) {
        List<Change> changes = operations.stream()
                .filter(operation -> operation.function().equals("assign") && operation.outcome() == Outcome.OK)
                .map(GroupLanes::assigned)
                .collect(Collectors.toCollection(ArrayList::new));
        Set<String> withOwners = changes.stream().map(Change::group).collect(Collectors.toSet());
        for (JournalEntry entry : journal) {
            if (entry.kind().equals("member-left") || entry.kind().equals("member-expelled")) {
                changes.add(left(entry));
            } else if (entry.kind().equals("group-rebalanced") && !withOwners.contains(group(entry))) {
                changes.add(rebalanced(entry));
            }
        }
        changes.sort(Comparator.comparingLong(Change::micros));
        Map<String, Spans> groups = new TreeMap<>();
        changes.forEach(change -> change.action().accept(groups.computeIfAbsent(change.group(), name -> new Spans())));
        return groups.entrySet().stream()
                .map(group -> new Lane(group.getKey(), group.getValue().until(endMicros)))
                .toList();
    }

    private static Change assigned(Operation assign) {
        List<String> partitions = Details.values(assign.detail(), "partitions");
        String round = "generation=" + Details.value(assign.detail(), "generation");
        long micros = assign.endMicros();
        return new Change(assign.subject(), micros, group -> {
            // Several members can have the same name. An assignment of the same generation is then that of another
            // member.
            group.endIf(
                    span -> span.label().equals(assign.client())
                            && !span.detail().equals(round)
                            && !partitions.contains(span.subject()),
                    micros);
            partitions.forEach(partition ->
                    group.begin(partition, Span.at(micros, Kind.MEMBER, assign.client(), partition, round)));
        });
    }

    private static Change left(JournalEntry entry) {
        String client = Details.value(entry.detail(), "client");
        long micros = Details.micros(entry);
        return new Change(
                group(entry), micros, group -> group.endIf(span -> span.label().equals(client), micros));
    }

    private static Change rebalanced(JournalEntry entry) {
        List<String> members = Details.values(entry.detail(), "members");
        long micros = Details.micros(entry);
        return new Change(group(entry), micros, group -> {
            group.endIf(span -> !members.contains(span.label()), micros);
            members.forEach(member -> group.begin(member, Span.at(micros, Kind.MEMBER, member, "", "")));
        });
    }

    private static String group(JournalEntry entry) {
        return Details.value(entry.detail(), "group");
    }
}

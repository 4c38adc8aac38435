package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.report.Run.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Asks a timeline once for all that its page shows. If a part cannot be read, the page has the other parts and a note. */
final class RunReader {

    /** A browser needs seconds to open a page with more operations. */
    static final int MAX_OPERATIONS = 200_000;

    private final Timeline timeline;
    private final List<String> notes = new ArrayList<>();

    RunReader(Timeline timeline) {
        this.timeline = timeline;
    }

    Run read(String title, String failure, long beginMicros) {
        List<Operation> operations = orElse("The operations of the clients", timeline::operations, List.of());
        List<JournalEntry> journal = journal();
        long endMicros = end(journal, operations);
        List<Finding> findings = orElse("The findings", () -> findingsSince(beginMicros), List.of());
        List<Lane> nodes = NodeLanes.of(orElse("The nodes", timeline::nodeNames, List.of()), journal, endMicros);
        return new Run(
                title,
                failure,
                Long.toString(timeline.seed()),
                orElse("The state of the cluster", timeline::describe, ""),
                beginMicros,
                endMicros,
                notes,
                FaultSpans.of(journal, nodes, endMicros),
                nodes,
                GroupLanes.of(journal, operations, endMicros),
                journal,
                timeline.isRecording(),
                OperationTable.of(limited(operations, findings)),
                findings);
    }

    /** A long history can need more memory than the JVM has. The memory is free again afterwards. */
    private <T> T orElse(String part, Supplier<T> question, T fallback) {
        try {
            return question.get();
        } catch (RuntimeException | OutOfMemoryError e) {
            notes.add(part + " cannot be read: " + e);
            return fallback;
        }
    }

    /** Earlier findings belong to other tests of the cluster. */
    private List<Finding> findingsSince(long beginMicros) {
        return timeline.findings().stream()
                .filter(finding -> finding.endMicros() >= beginMicros)
                .toList();
    }

    private List<JournalEntry> journal() {
        List<JournalEntry> entries = timeline.entries();
        long droppedCount = timeline.droppedCount();
        if (droppedCount > 0) {
            notes.add(String.format(
                    Locale.ROOT,
                    "The journal has dropped %,d old entries, so the lanes lack roles and leaderships that began early.",
                    droppedCount));
        }
        return entries;
    }

    private long end(List<JournalEntry> journal, List<Operation> operations) {
        return LongStream.concat(
                        journal.stream().mapToLong(Details::micros),
                        operations.stream().mapToLong(Operation::endMicros))
                .reduce(timeline.nowMicros(), Math::max);
    }

    /** {@return the operations around the most serious finding, or else the newest ones} */
    private List<Operation> limited(List<Operation> all, List<Finding> findings) {
        if (all.size() <= MAX_OPERATIONS) {
            return all;
        }
        long middleMicros =
                findings.isEmpty() ? Long.MAX_VALUE : findings.get(0).endMicros();
        int earlierCount = (int) all.stream()
                .filter(operation -> operation.beginMicros() < middleMicros)
                .count();
        int first = Math.max(0, Math.min(earlierCount - MAX_OPERATIONS / 2, all.size() - MAX_OPERATIONS));
        List<Operation> shown = all.subList(first, first + MAX_OPERATIONS);
        notes.add(String.format(
                Locale.ROOT,
                "The page has %,d of %,d operations: those from %.3f s to %.3f s.",
                MAX_OPERATIONS,
                all.size(),
                shown.get(0).beginMicros() / 1e6,
                shown.get(MAX_OPERATIONS - 1).beginMicros() / 1e6));
        return shown;
    }
}

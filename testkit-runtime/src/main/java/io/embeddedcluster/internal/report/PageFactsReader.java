package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.config.Limit;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.RateCounter.Rate;
import io.embeddedcluster.internal.report.PageFacts.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/** Asks a timeline once for all that its page shows. If a part cannot be read, the page has the other parts and a note. */
final class PageFactsReader {

    /**
     * The number of client operations that the HTML report of one run shows, because a browser needs seconds for more. Of a longer
     * run, the report shows the operations around the fault or around the most serious problem.
     */
    @Limit("Explorations")
    static final int MAX_OPERATIONS = 200_000;

    // Reference reports#size-limits-of-the-pages: the details of one fault, on the page of an exploration | The page
    // keeps the timeline of one run with this fault, with at most 3,000 client operations and 3,000 cluster events
    // around the fault. Only a failed run also shows [problems in the recorded requests](../checks.md#histories), and
    // [the tab "Story"](#the-page-of-a-run).
    /** The page of an exploration has many runs. So it has only this many operations and entries of each run with faults. */
    static final int MAX_OF_A_CASE = 3_000;

    /** How much of a run a page has. */
    enum Depth {
        /** Without stories and stored values, which only a comparison of two runs shows. */
        WHOLE,
        COMPARED,
        FAILED_CASE,
        /** Without findings and stories, which need a further check of the history. */
        PASSED_CASE
    }

    private final Timeline timeline;
    private final Depth depth;
    private final List<String> notes = new ArrayList<>();

    PageFactsReader(Timeline timeline) {
        this(timeline, Depth.WHOLE);
    }

    PageFactsReader(Timeline timeline, Depth depth) {
        this.timeline = timeline;
        this.depth = depth;
    }

    // Reference reports#the-page-of-a-run: To see the requests of clients on the page, let the test [record
    // them](../checks.md#histories), for example with `@EmbeddedCluster(history = true)`. Without this recording, the
    // page shows only faults, nodes, and the members of consumer groups.
    PageFacts read(String title, String failure, long beginMicros) {
        List<Operation> operations = orElse("The operations of the clients", timeline::operations, List.of());
        List<JournalEntry> journal = journal();
        long endMicros = end(journal, operations);
        boolean hasPassed = depth == Depth.PASSED_CASE;
        List<Finding> findings =
                hasPassed ? List.of() : orElse("The findings", () -> findingsSince(beginMicros), List.of());
        List<Lane> nodes = NodeLanes.of(orElse("The nodes", timeline::nodeNames, List.of()), journal, endMicros);
        // Reference reports#marks-of-the-timeline: "1 fault, then 2 disturbances" in the header | After the injected
        // fault, two more things went wrong, such as a node that went down. The testkit cannot know whether the
        // injected fault has caused them, or whether they are separate faults
        List<Span> faults = FaultSpans.of(journal, nodes, endMicros, timeline::microsOf);
        long middleMicros = LongStream.concat(
                        faults.stream()
                                .filter(fault -> fault.kind() == Span.Kind.HIT && fault.beginMicros() >= beginMicros)
                                .mapToLong(Span::beginMicros),
                        findings.stream().mapToLong(Finding::endMicros))
                .findFirst()
                .orElse(Long.MAX_VALUE);
        boolean isCompared = !hasPassed && depth != Depth.WHOLE;
        Optional<List<StoredPlace>> stored = isCompared
                ? orElse("The stored values", () -> timeline.storedValues().map(StoredPlace::of), Optional.empty())
                : Optional.empty();
        return new PageFacts(
                title,
                failure,
                Long.toString(timeline.seed()),
                orElse("The state of the cluster", timeline::describe, ""),
                beginMicros,
                endMicros,
                notes,
                faults,
                ratesSince(beginMicros),
                nodes,
                GroupLanes.of(journal, operations, endMicros),
                limited("entries of the journal", journal, Details::micros, middleMicros),
                timeline.isRecording(),
                OperationTable.of(limited("operations", operations, Operation::beginMicros, middleMicros)),
                findings,
                isCompared ? orElse("The ways of the messages", timeline::stories, List.of()) : List.of(),
                stored.isPresent(),
                stored.orElse(List.of()));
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

    // Reference reports#marks-of-the-timeline: a number in a circle | a problem that the testkit has found in the
    // [recorded requests](../checks.md#histories) of the clients, such as a record that was delivered twice
    // Reference reports#marks-of-the-timeline: a letter in a circle | a cause of a problem. The page marks each problem
    // with a numbered circle. If you select this circle, letters mark the events that have caused the problem
    /** Earlier findings belong to other tests of the cluster. */
    private List<Finding> findingsSince(long beginMicros) {
        return timeline.findings().stream()
                .filter(finding -> finding.endMicros() >= beginMicros)
                .toList();
    }

    /** Earlier traffic belongs to other tests of the cluster. */
    private List<Rate> ratesSince(long beginMicros) {
        return timeline.rates().stream()
                .filter(rate ->
                        rate.beginMicros() + rate.stepMicros() * rate.counts().size() >= beginMicros)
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

    // Reference reports#size-limits-of-the-pages: the timeline of a run | It shows [a limited number of client
    // operations](limits.md#explorations).
    /** {@return the items around a time} */
    private <T> List<T> limited(String name, List<T> all, ToLongFunction<T> micros, long middleMicros) {
        int most = depth == Depth.WHOLE || depth == Depth.COMPARED ? MAX_OPERATIONS : MAX_OF_A_CASE;
        if (all.size() <= most) {
            return all;
        }
        int earlierCount = (int) all.stream()
                .filter(item -> micros.applyAsLong(item) < middleMicros)
                .count();
        int first = Math.max(0, Math.min(earlierCount - most / 2, all.size() - most));
        List<T> shown = all.subList(first, first + most);
        notes.add(String.format(
                Locale.ROOT,
                "The page has %,d of %,d %s: those from %.3f s to %.3f s.",
                most,
                all.size(),
                name,
                micros.applyAsLong(shown.get(0)) / 1e6,
                micros.applyAsLong(shown.get(most - 1)) / 1e6));
        return shown;
    }
}

package io.embeddedcluster.internal.engine.kafka;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.history.Outcome;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.Vocabulary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Finds for the page which member of a share group has held which records, and for how long. */
final class ShareLocks {
    /** Records of one member, as the details of an operation or of a journal entry name them. */
    private record Range(String group, String member, long first, long last) {
        static Range of(String detail) {
            String[] offsets = Details.value(detail, "offsets").split("\\.\\.", -1);
            return new Range(
                    Details.value(detail, "group"),
                    Details.value(detail, "member"),
                    Long.parseLong(offsets[0]),
                    Long.parseLong(offsets[offsets.length - 1]));
        }
    }

    private record Lock(Operation delivery, Range range) {
        Lock part(long first, long last) {
            return new Lock(delivery, new Range(range.group(), range.member(), first, last));
        }
    }

    private record Step(long micros, Runnable action) {}

    private final Vocabulary.Members lanes;
    private final Map<String, List<Lock>> ofPartition = new LinkedHashMap<>();
    private final List<Step> steps = new ArrayList<>();

    private ShareLocks(Vocabulary.Members lanes) {
        this.lanes = lanes;
    }

    static void read(List<JournalEntry> journal, List<Operation> operations, Vocabulary.Members lanes) {
        ShareLocks locks = new ShareLocks(lanes);
        operations.forEach(locks::read);
        if (!locks.steps.isEmpty()) {
            journal.forEach(locks::read);
        }
        locks.steps.stream()
                .sorted(Comparator.comparingLong(Step::micros))
                .forEach(step -> step.action().run());
        locks.ofPartition.values().forEach(open -> open.forEach(lock -> locks.show(lock, Long.MAX_VALUE)));
    }

    private void read(Operation operation) {
        String detail = operation.detail();
        if (operation.function().equals("acquire")) {
            steps.add(new Step(operation.endMicros(), () -> {
                Range range = Range.of(detail);
                end(operation.subject(), range, member -> true, operation.endMicros());
                open(operation.subject()).add(new Lock(operation, range));
            }));
        } else if (operation.function().equals("acknowledge")
                // The page of a world also has the acknowledgements of other systems.
                && !Details.value(detail, "offsets").isEmpty()
                && operation.outcome() != Outcome.FAIL
                && !detail.endsWith("type=renew")) {
            endAt(operation.beginMicros(), operation.subject(), Range.of(detail));
        }
    }

    private void read(JournalEntry entry) {
        String partition = Details.value(entry.detail(), "topicPartition");
        long micros = Details.micros(entry);
        switch (entry.kind()) {
            // The journal cuts off the microseconds, so the entry could come before the delivery that it ends.
            case "records-released", "records-archived" ->
                endAt(micros + TimeUnit.MILLISECONDS.toMicros(1), partition, Range.of(entry.detail()));
            case "leader-elected", "leader-lost" ->
                steps.add(new Step(micros, () -> {
                    open(partition).forEach(lock -> show(lock, micros));
                    open(partition).clear();
                }));
            default -> {}
        }
    }

    private void endAt(long micros, String partition, Range range) {
        steps.add(new Step(micros, () -> end(partition, range, range.member()::equals, micros)));
    }

    /** Ends the locks of some members on a range. The rest of a lock goes on. */
    private void end(String partition, Range range, Predicate<String> members, long micros) {
        List<Lock> open = open(partition);
        for (Lock lock : List.copyOf(open)) {
            Range held = lock.range();
            long first = Math.max(held.first(), range.first());
            long last = Math.min(held.last(), range.last());
            if (first <= last && held.group().equals(range.group()) && members.test(held.member())) {
                open.remove(lock);
                show(lock.part(first, last), micros);
                if (held.first() < first) {
                    open.add(lock.part(held.first(), first - 1));
                }
                if (last < held.last()) {
                    open.add(lock.part(last + 1, held.last()));
                }
            }
        }
    }

    private List<Lock> open(String partition) {
        return ofPartition.computeIfAbsent(partition, first -> new ArrayList<>());
    }

    private void show(Lock lock, long endMicros) {
        Operation delivery = lock.delivery();
        lanes.holds(
                lock.range().group(),
                delivery,
                endMicros,
                "offsets=" + lock.range().first() + ".." + lock.range().last() + " delivery="
                        + Details.value(delivery.detail(), "delivery"));
    }
}

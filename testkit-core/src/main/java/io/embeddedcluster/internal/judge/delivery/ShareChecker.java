package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.engine.kafka.SharePartitionState;
import io.embeddedcluster.internal.judge.operation.Acknowledged;
import io.embeddedcluster.internal.judge.operation.Acquired;
import io.embeddedcluster.internal.judge.operation.Produced;
import io.embeddedcluster.internal.judge.operation.ShareOperation;
import io.embeddedcluster.internal.queue.QueueCheck;
import io.embeddedcluster.internal.queue.QueueEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the records of one partition that a share group has skipped, got again, or given up. */
final class ShareChecker {
    private final Evidence evidence;
    private final ShareReader reader;
    private final LeaderLog log;
    private final Findings findings;
    private final OffsetRanges delivered = new OffsetRanges();

    /** The operations on each record that the group has got more than once. */
    private final NavigableMap<Long, List<ShareOperation>> repeated = new TreeMap<>();

    ShareChecker(Evidence evidence, ShareReader reader, LeaderLog log, Findings findings) {
        this.evidence = evidence;
        this.reader = reader;
        this.log = log;
        this.findings = findings;
    }

    void check() {
        reader.deliveries().stream().sorted(ShareReader.BY_ANSWER).forEach(this::deliver);
        Stream.<ShareOperation>concat(reader.deliveries().stream(), reader.acknowledgements().stream())
                .filter(each -> each.firstOffset() <= each.lastOffset())
                .forEach(each -> repeated.subMap(each.firstOffset(), true, each.lastOffset(), true)
                        .values()
                        .forEach(steps -> steps.add(each)));
        repeated.forEach((offset, steps) -> {
            checkAsQueue(offset, steps);
            checkArchived(offset, steps);
        });
        reader.state().ifPresent(this::checkSkipped);
    }

    private void deliver(Acquired delivery) {
        long end = delivery.lastOffset() + 1;
        long[] again = LongStream.range(delivery.firstOffset(), end)
                .filter(offset -> delivered.endOfRun(offset) > offset
                        && log.firstValid(offset, offset + 1).isPresent())
                .toArray();
        LongStream.of(again).forEach(offset -> repeated.putIfAbsent(offset, new ArrayList<>()));
        delivered.add(delivery.firstOffset(), end);
        if (again.length > 0) {
            findings.allowed(FindingKind.REDELIVERED_RECORDS, () -> {
                List<Acquired> all = reader.deliveries(again[0], Long.MAX_VALUE);
                int later = Math.max(1, all.indexOf(delivery));
                Reason reason = reader.repetition(all.get(later - 1), all.get(later), again[0]);
                return reason.addTo(story(
                        delivery,
                        reader.name() + " got " + (again.length == 1 ? "a record" : again.length + " records")
                                + " again: " + reason.text()));
            });
        }
    }

    /**
     * A delivery counts from its request, and an acknowledgement from its answer. A former leader cannot know of the acknowledgements at its
     * successor, so its deliveries are left out.
     */
    private void checkAsQueue(long offset, List<ShareOperation> steps) {
        List<QueueEvent> events = new ArrayList<>(List.of(event(QueueEvent.Kind.SENT, offset, "", 0)));
        of(Acknowledged.class, steps)
                .filter(end -> end.type().isFinal() && end.call().isOk())
                .findFirst()
                .ifPresent(end -> {
                    events.add(event(
                            QueueEvent.Kind.ACKNOWLEDGED,
                            offset,
                            end.call().client(),
                            end.call().endMicros()));
                    of(Acquired.class, steps)
                            .filter(each -> each.leaderEpoch() >= end.leaderEpoch())
                            .forEach(each -> events.add(event(
                                    QueueEvent.Kind.DELIVERED,
                                    offset,
                                    each.call().client(),
                                    each.call().beginMicros())));
                });
        events.sort(Comparator.comparingLong(QueueEvent::micros));
        QueueCheck.redelivery(events)
                .ifPresent(found -> findings.brokenUnless(
                        !reader.resets().isEmpty() || log.hadUncleanElection() || evidence.mayCoordinatorsHaveLost(),
                        FindingKind.REDELIVERED_MESSAGE,
                        () -> Story.of(found.subject(), found.client(), found.endMicros(), found.story())
                                .inGroup(reader.group())));
    }

    private QueueEvent event(QueueEvent.Kind kind, long offset, String client, long micros) {
        return new QueueEvent(
                kind,
                log.partition().toString(),
                "offset " + offset,
                Map.of(),
                reader.group(),
                client,
                QueueEvent.Answer.SENT,
                micros);
    }

    private void checkArchived(long offset, List<ShareOperation> steps) {
        if (reader.isFinished(offset)
                && reader.resets().isEmpty()
                && of(Acknowledged.class, steps).noneMatch(each -> each.type().isFinal())) {
            Acquired last = of(Acquired.class, steps)
                    .max(Comparator.comparingInt(Acquired::deliveryCount))
                    .orElseThrow();
            findings.allowed(
                    FindingKind.ARCHIVED_RECORD,
                    () -> story(
                            last,
                            reader.name() + " has given up offset " + offset + " of " + log.partition()
                                    + " after delivery " + last.deliveryCount()
                                    + ", because no consumer has accepted or rejected it"));
        }
    }

    /** The group may have got a record before the history began, so only the records that were written since then count. */
    private void checkSkipped(SharePartitionState state) {
        evidence.writes(log.partition()).stream()
                .filter(write -> write.offset() != Produced.NOT_APPENDED && log.has(write))
                .min(Comparator.comparingLong(Produced::offset))
                .ifPresent(oldest -> {
                    long from = delivered.endOfRun(oldest.offset());
                    while (from < state.startOffset()) {
                        long end = Math.min(state.startOffset(), delivered.endOfGap(from));
                        log.firstValid(from, end)
                                .ifPresent(first -> findings.allowed(
                                        FindingKind.SKIPPED_RECORDS,
                                        () -> Story.of(
                                                        log.partition(),
                                                        oldest.call(),
                                                        evidence.writeAt(log, first)
                                                                .orElse(oldest)
                                                                .call(),
                                                        reader.name() + " never got " + Story.offsets(first, end)
                                                                + " of " + log.partition() + reader.whySkipped(first))
                                                .inGroup(reader.group())));
                        from = delivered.endOfRun(end);
                    }
                });
    }

    private static <T> Stream<T> of(Class<T> type, List<ShareOperation> steps) {
        return steps.stream().filter(type::isInstance).map(type::cast);
    }

    private Story story(Acquired delivery, String text) {
        return Story.of(log.partition(), delivery.call(), delivery.call(), text).inGroup(reader.group());
    }
}

package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.config.GroupConfig;
import io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState;
import io.embeddedcluster.internal.kafka.log.AbortedTransaction;
import io.embeddedcluster.internal.kafka.record.RecordBatch;
import io.embeddedcluster.internal.kafka.rules.ShareRules;
import io.embeddedcluster.internal.kafka.wire.message.ShareFetchResponse.AcquiredRecords;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the records that one fetch acquires, among the record batches that it has read.
 *
 * <p>A record that lets its members crash must not use up the deliveries of its neighbours. So after half of the allowed deliveries, a
 * batch is delivered in ever smaller parts, and the last delivery of a record is alone in its response.
 */
final class Acquisition {

    private final InFlightRecords records;
    private final List<RecordBatch> read;
    private final Demand demand;
    private final Span.Lock lock;
    private final ShareRules rules;
    private int deliveryLimit;
    private long wantedCount;
    private long acquiredCount;

    /** The list of record batches is not empty. */
    Acquisition(InFlightRecords records, List<RecordBatch> read, Demand demand, Span.Lock lock, ShareRules rules) {
        this.records = records;
        this.read = read;
        this.demand = demand;
        this.lock = lock;
        this.rules = rules;
    }

    /** Acquires records from this offset on, and archives the records of aborted transactions among them. */
    Delivery acquire(long fetchOffset, List<AbortedTransaction> aborted, GroupConfig config) {
        deliveryLimit = config.intValue("share.delivery.count.limit");
        long first = Math.max(fetchOffset, read.get(0).baseOffset());
        long last = read.get(read.size() - 1).lastOffset();
        records.archiveMissing(fetchOffset, first - 1);
        records.advance(rules);
        wantedCount = Math.min(demand.maxRecords(), SharePartition.room(records, config));
        if (wantedCount <= 0) {
            // Records that are in flight already do not raise their number.
            wantedCount = demand.maxRecords();
            last = Math.min(last, records.endOffset() - 1);
        }
        long offset = first;
        while (offset <= last && acquiredCount < wantedCount) {
            Span span = records.from(offset);
            offset = span != null && span.firstOffset <= offset
                    ? acquireAgain(span.batch, offset, last)
                    : acquireNew(offset, span == null ? last : Math.min(last, span.firstOffset - 1));
        }
        read.stream().filter(batch -> isAborted(batch, aborted)).forEach(this::archive);
        return Delivery.of(ranges(first, offset - 1), read);
    }

    /** Acquires records that have no state yet, and returns the next offset. */
    private long acquireNew(long first, long limit) {
        long wantedLast = first + wantedCount - acquiredCount - 1;
        long last = Math.min(
                limit,
                read.stream()
                        .filter(batch -> batch.baseOffset() <= wantedLast && batch.lastOffset() >= wantedLast)
                        .mapToLong(RecordBatch::lastOffset)
                        .findFirst()
                        .orElse(wantedLast));
        long begin = first;
        for (RecordBatch batch : read) {
            long border = batch.baseOffset();
            if (!demand.hasRecordLimit() && border <= last && border - begin >= Math.max(1, demand.batchSize())) {
                take(records.add(new Span(begin, border - 1, RecordState.AVAILABLE, 0)), Long.MAX_VALUE);
                begin = border;
            }
        }
        take(records.add(new Span(begin, last, RecordState.AVAILABLE, 0)), allowedCount());
        return last + 1;
    }

    /** Acquires the available records of a batch that is in flight, and returns the next offset. */
    private long acquireAgain(Span.Batch batch, long first, long limit) {
        long last = Math.min(limit, batch.lastOffset);
        List<Span> available = records.overlapping(first, last).stream()
                .filter(span -> span.state == RecordState.AVAILABLE)
                .toList();
        int suspectFrom = Math.max(2, (deliveryLimit + 1) / 2);
        boolean isSuspect = available.stream().anyMatch(span -> span.deliveryCount >= suspectFrom);
        if (!isSuspect || acquiredCount == 0) {
            takeAgain(available, first, last, suspectFrom);
        }
        if (isSuspect) {
            wantedCount = 0;
        }
        return last + 1;
    }

    /** The first suspect record decides how large the part is. As in Kafka, this has no effect if the part is full before this record. */
    private void takeAgain(List<Span> available, long first, long last, int suspectFrom) {
        long partSize = 0;
        for (Span span : available) {
            if (deliveryLimit > 2 && span.deliveryCount == deliveryLimit - 1) {
                if (acquiredCount == 0) {
                    take(records.cut(span, first, last), 1);
                }
                return;
            }
            if (partSize == 0 && span.deliveryCount >= suspectFrom) {
                partSize = Math.max(
                        1,
                        (span.batch.lastOffset - span.batch.firstOffset + 1) >> (span.deliveryCount - suspectFrom + 1));
            }
            take(
                    records.cut(span, first, last),
                    Math.min(allowedCount(), partSize > acquiredCount ? partSize - acquiredCount : Long.MAX_VALUE));
            if (acquiredCount == partSize || allowedCount() == 0) {
                return;
            }
        }
    }

    private long allowedCount() {
        return demand.hasRecordLimit() ? wantedCount - acquiredCount : Long.MAX_VALUE;
    }

    private void take(Span span, long maxCount) {
        Span taken = records.cut(span, span.firstOffset, span.firstOffset + Math.min(maxCount, span.recordCount()) - 1);
        taken.state = RecordState.ACQUIRED;
        taken.deliveryCount = rules.nextDeliveryCount(taken.deliveryCount);
        taken.lock = lock;
        acquiredCount += taken.recordCount();
    }

    private static boolean isAborted(RecordBatch batch, List<AbortedTransaction> aborted) {
        return batch.isTransactional()
                && aborted.stream()
                        .anyMatch(transaction -> transaction.producerId() == batch.producerId()
                                && batch.baseOffset() >= transaction.firstOffset()
                                && batch.baseOffset() < transaction.lastOffset());
    }

    private void archive(RecordBatch batch) {
        for (Span span : records.overlapping(batch.baseOffset(), batch.lastOffset())) {
            if (span.lock == lock) {
                records.cut(span, batch.baseOffset(), batch.lastOffset()).become(RecordState.ARCHIVED);
            }
        }
    }

    /** A range does not reach beyond its batch, so that the member can acknowledge each batch as a whole. */
    private List<AcquiredRecords> ranges(long first, long last) {
        List<AcquiredRecords> ranges = new ArrayList<>();
        Span before = null;
        for (Span span : records.overlapping(first, last)) {
            if (span.lock != lock) {
                before = null;
                continue;
            }
            if (before == null || before.batch != span.batch || before.deliveryCount != span.deliveryCount) {
                ranges.add(
                        new AcquiredRecords().firstOffset(span.firstOffset).deliveryCount((short) span.deliveryCount));
            }
            ranges.get(ranges.size() - 1).lastOffset(span.lastOffset);
            before = span;
        }
        return ranges;
    }
}

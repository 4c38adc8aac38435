package io.embeddedcluster.internal.kafka.share;

import io.embeddedcluster.internal.kafka.coordinator.sharestate.RecordState;
import io.embeddedcluster.internal.kafka.rules.ShareRules;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The records of a share-partition from its start offset up to the last record that has a state. A record without a {@link Span} was never
 * delivered, or only by an earlier leader that stored nothing about it.
 */
final class InFlightRecords {

    private final TreeMap<Long, Span> spans = new TreeMap<>();
    private long startOffset;

    long startOffset() {
        return startOffset;
    }

    /** {@return the end of the records that have a state; exclusive} */
    long endOffset() {
        return spans.isEmpty() ? startOffset : spans.lastEntry().getValue().lastOffset + 1;
    }

    Collection<Span> all() {
        return spans.values();
    }

    Span add(Span span) {
        spans.put(span.firstOffset, span);
        return span;
    }

    /** {@return the span that has this offset, or else the next span} */
    @Nullable
    Span from(long offset) {
        Map.Entry<Long, Span> entry = spans.floorEntry(offset);
        if (entry == null || entry.getValue().lastOffset < offset) {
            entry = spans.higherEntry(offset);
        }
        return entry == null ? null : entry.getValue();
    }

    /** {@return the spans that have one of these offsets; both are inclusive} */
    List<Span> overlapping(long first, long last) {
        Span begin = from(first);
        return begin == null || first > last || begin.firstOffset > last
                ? List.of()
                : List.copyOf(spans.subMap(begin.firstOffset, true, last, true).values());
    }

    /** Splits a span so that one part has only offsets between these two, which are inclusive. Returns this part. */
    Span cut(Span span, long first, long last) {
        Span part = span.firstOffset < first ? add(span.splitAt(first)) : span;
        if (part.lastOffset > last) {
            add(part.splitAt(last + 1));
        }
        return part;
    }

    /** {@return the first offset that a member can acquire, which may be the end offset} */
    long nextFetchOffset() {
        long offset = startOffset;
        for (Span span : spans.values()) {
            if (span.firstOffset > offset || span.state == RecordState.AVAILABLE) {
                break;
            }
            offset = span.lastOffset + 1;
        }
        return offset;
    }

    /** {@return how many records are final, or will be after their write} */
    int completeCount() {
        long count = 0;
        for (Span span : spans.values()) {
            count += span.intended().isFinal() ? span.recordCount() : 0;
        }
        return (int) Math.min(count, Integer.MAX_VALUE);
    }

    /** Moves the start offset over the final records at the front. */
    void advance(ShareRules rules) {
        Span first = spans.get(startOffset);
        while (first != null && rules.mayPass(first.state.isFinal(), first.state == RecordState.ACQUIRED)) {
            spans.remove(startOffset);
            startOffset = first.lastOffset + 1;
            first = spans.get(startOffset);
        }
    }

    /** Forgets all records before an offset. */
    void raiseStartOffset(long offset) {
        Span first = from(offset);
        spans.headMap(offset).clear();
        if (first != null && first.firstOffset < offset) {
            first.firstOffset = offset;
            first.batch.isSplit = true;
            add(first);
        }
        startOffset = Math.max(startOffset, offset);
    }

    /** Archives the records that compaction has deleted, unless they are acquired. Both offsets are inclusive. */
    void archiveMissing(long first, long last) {
        long offset = first;
        for (Span span : overlapping(first, last)) {
            if (span.firstOffset > offset) {
                add(new Span(offset, span.firstOffset - 1, RecordState.ARCHIVED, 0));
            }
            offset = span.lastOffset + 1;
            if (span.state == RecordState.AVAILABLE) {
                cut(span, first, last).become(RecordState.ARCHIVED);
            }
        }
        if (offset <= last) {
            add(new Span(offset, last, RecordState.ARCHIVED, 0));
        }
    }
}

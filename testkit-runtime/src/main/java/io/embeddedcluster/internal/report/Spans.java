package io.embeddedcluster.internal.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Collects the spans of one lane while they begin and end. At most one span with each key lasts at a time. */
final class Spans {

    private final Map<String, Span> lasting = new LinkedHashMap<>();
    private final List<Span> ended = new ArrayList<>();

    /** Begins a span, and ends the one before it. If both have the same label, the earlier span goes on instead. */
    void begin(String key, Span span) {
        Span before = lasting.get(key);
        if (before == null || !before.label().equals(span.label())) {
            end(key, span.beginMicros());
            lasting.put(key, span);
        }
    }

    /** Adds a span that has ended. */
    void add(Span span) {
        ended.add(span);
    }

    boolean lasts(String key) {
        return lasting.containsKey(key);
    }

    void end(String key, long micros) {
        Span span = lasting.remove(key);
        if (span != null) {
            ended.add(span.until(micros));
        }
    }

    void endIf(Predicate<Span> isOver, long micros) {
        Map.copyOf(lasting).forEach((key, span) -> {
            if (isOver.test(span)) {
                end(key, micros);
            }
        });
    }

    /** {@return all spans, by their beginning} */
    List<Span> until(long endMicros) {
        endIf(span -> true, endMicros);
        return ended.stream()
                .sorted(Comparator.comparingLong(Span::beginMicros)
                        .thenComparing(Span::subject)
                        .thenComparing(Span::label))
                .toList();
    }
}

package io.embeddedcluster.internal.judge.delivery;

import io.embeddedcluster.internal.kafka.record.LogRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the records that an application has passed to a producer again after an error. Such a record has a new timestamp, and may go to
 * another partition. So only its key and its value show it.
 */
final class Resends {

    /** The sends that have each record of an unacknowledged send, in the order of their beginnings. */
    private final Map<List<ByteBuffer>, List<Send>> byContents = new HashMap<>();

    /** When the last send began whose records are unknown. */
    private long lastUnknownMicros = -1;

    Resends(Evidence evidence) {
        Supplier<Stream<Send>> all = () -> evidence.logs().stream().flatMap(log -> evidence.sends(log).stream());
        List<Send> failed =
                all.get().filter(send -> send.acknowledged().isEmpty()).toList();
        failed.forEach(send -> send.records().forEach(record -> byContents.put(contents(record), new ArrayList<>())));
        failed.stream()
                .mapToLong(Resends::beginMicros)
                .min()
                .ifPresent(from -> all.get()
                        .filter(send -> beginMicros(send) > from)
                        .sorted(Comparator.comparingLong(Resends::beginMicros))
                        .forEach(this::add));
    }

    private void add(Send send) {
        List<LogRecord> records = send.records();
        if (records.isEmpty()) {
            lastUnknownMicros = beginMicros(send);
        }
        for (LogRecord record : records) {
            List<Send> same = byContents.get(contents(record));
            if (same != null) {
                same.add(send);
            }
        }
    }

    /** {@return the later sends with a record of an unacknowledged send} */
    Stream<Send> after(Send failed, LogRecord record) {
        List<Send> same = byContents.getOrDefault(contents(record), List.of());
        long micros = failed.last().call().lastMicros();
        return same.subList(Search.firstIndex(same, send -> beginMicros(send) > micros), same.size()).stream();
    }

    /** {@return whether the history knows the records of this send and of all later sends} */
    boolean knowsAllAfter(Send failed) {
        return !failed.records().isEmpty() && lastUnknownMicros <= beginMicros(failed);
    }

    static List<ByteBuffer> contents(LogRecord record) {
        return Arrays.asList(record.key(), record.value());
    }

    private static long beginMicros(Send send) {
        return send.first().call().beginMicros();
    }
}

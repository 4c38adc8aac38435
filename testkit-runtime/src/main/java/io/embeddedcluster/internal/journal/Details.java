package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.JournalEntry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads the {@code key=value} details of journal entries and operations. */
public final class Details {

    private Details() {}

    /** {@return the first value of this key, up to the next space, or what is between its square brackets; empty if the key is missing} */
    public static String value(String detail, String key) {
        int found = (" " + detail).indexOf(" " + key + "=");
        if (found < 0) {
            return "";
        }
        int begin = found + key.length() + 1;
        boolean isList = detail.startsWith("[", begin);
        int end = detail.indexOf(isList ? ']' : ' ', begin);
        return detail.substring(isList ? begin + 1 : begin, end < 0 ? detail.length() : end);
    }

    /** {@return the parts of a value that has commas} */
    public static List<String> values(String detail, String key) {
        return Stream.of(value(detail, key).split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** {@return the time of an entry} */
    public static long micros(JournalEntry entry) {
        return TimeUnit.MILLISECONDS.toMicros(entry.clusterMillis());
    }
}

package io.embeddedcluster.internal.traffic;

import org.jspecify.annotations.Nullable;

/**
 * All that the clients know about one record.
 *
 * @param sentMicros on the clock of the journal
 * @param answeredMicros when the producer has reported the result; until then, as {@code sentMicros}
 * @param acknowledged the position that the producer has reported
 * @param failure the exception that the producer has reported instead
 * @param read the position at which the consumer has first read the record
 * @param overtakenBy the highest number of the same key that the consumer had read before; -1 if it had read no higher number
 */
record Fate(
        int number,
        long sentMicros,
        long answeredMicros,
        @Nullable Position acknowledged,
        @Nullable String failure,
        @Nullable Position read,
        int overtakenBy) {

    static Fate sent(int number, long micros) {
        return new Fate(number, micros, micros, null, null, null, -1);
    }

    Fate acknowledgedAt(Position position, long micros) {
        return new Fate(number, sentMicros, micros, position, null, read, overtakenBy);
    }

    Fate failedWith(String exception, long micros) {
        return new Fate(number, sentMicros, micros, null, exception, read, overtakenBy);
    }

    Fate readAt(Position position, int higherNumber) {
        return new Fate(number, sentMicros, answeredMicros, acknowledged, failure, position, higherNumber);
    }

    boolean isAcknowledged() {
        return acknowledged != null;
    }

    boolean isRead() {
        return read != null;
    }
}

package io.embeddedcluster.fault;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Describes a network fault, as a toxic of Toxiproxy does. {@link LinkFaults#add} puts it in force. If Toxiproxy has the same toxic, it behaves in
 * the same way here.
 *
 * <p>Quorum nodes send each other single messages without TCP, so lost data is not sent again. On their links, a toxic that damages or
 * loses data loses whole messages, and a late message may arrive after newer ones.
 *
 * @see <a href="https://github.com/Shopify/toxiproxy#toxics">Toxiproxy: toxics</a>
 */
public sealed interface Toxic {

    /** Lets no data pass until the fault ends. The data waits, as in TCP, and arrives in order when the fault ends. */
    record Cut() implements Toxic {

        @Override
        public String toString() {
            return "cut";
        }
    }

    /**
     * Delays all data by a time that can vary at random, and keeps the data in order. The end of a connection only waits for earlier bytes.
     *
     * @param latency the average delay; more than zero
     * @param jitter how far a delay may be from the average; not negative, at most the latency
     */
    record Latency(Duration latency, Duration jitter) implements Toxic {

        public Latency {
            requirePositive("latency", latency);
            if (jitter.isNegative() || jitter.compareTo(latency) > 0) {
                // Tests of released commits assert this text, with the duration as Java prints it.
                throw new IllegalArgumentException(
                        "jitter: " + jitter + " (expected: not negative, at most the latency)");
            }
        }

        @Override
        public String toString() {
            return "latency of " + millis(latency) + (jitter.isZero() ? "" : " +-" + millis(jitter));
        }
    }

    /**
     * Limits how many bytes arrive in each second on each connection.
     *
     * @param bytesPerSecond not negative; with 0, data waits until the fault ends, and only a connection without waiting data can be closed
     */
    record Bandwidth(long bytesPerSecond) implements Toxic {

        public Bandwidth {
            if (bytesPerSecond < 0) {
                throw new IllegalArgumentException("bytesPerSecond: " + bytesPerSecond + " (expected: not negative)");
            }
        }

        @Override
        public String toString() {
            return "bandwidth of " + bytesPerSecond + " bytes/s";
        }
    }

    /**
     * Delivers the data in small pieces, so that the receiver gets only a part of a message with each read. This reveals code that expects a whole
     * message from each read.
     *
     * @param averageBytes average size of a piece; at least 1
     * @param variationBytes how far a size may be from the average; not negative, below the average
     * @param delay between two pieces; not negative
     */
    record Slicer(int averageBytes, int variationBytes, Duration delay) implements Toxic {

        public Slicer {
            requirePositive("averageBytes", averageBytes);
            if (variationBytes < 0 || variationBytes >= averageBytes) {
                throw new IllegalArgumentException("variationBytes: " + variationBytes
                        + " (expected: not negative, below the average of " + averageBytes + ")");
            }
            requireNotNegative("delay", delay);
        }

        @Override
        public String toString() {
            return "slices of " + averageBytes + " bytes";
        }
    }

    /**
     * Loses some pieces of the data on their way. TCP sends a lost piece again after 200 ms, and after twice as long each further time.
     * Later data waits for it.
     *
     * @param probability the probability that a piece is lost; above 0, below 1
     */
    record Loss(double probability) implements Toxic {

        public Loss {
            requireProbability(probability);
            if (probability == 1) {
                throw new IllegalArgumentException("probability: 1.0 (expected: below 1, or a cut)");
            }
        }

        @Override
        public String toString() {
            return "loss with probability " + probability;
        }
    }

    /**
     * Duplicates some of the messages that the ZooKeeper servers send to each other. Connections are not affected,
     * because TCP removes duplicates.
     *
     * @param probability the probability that a message arrives twice; above 0, at most 1
     */
    record Duplication(double probability) implements Toxic {

        public Duplication {
            requireProbability(probability);
        }

        @Override
        public String toString() {
            return "duplication with probability " + probability;
        }
    }

    /**
     * Flips one bit in some of the data, as a broken network card does. Records have checksums, but the rest of Kafka's and ZooKeeper's
     * protocols has none, so the effect on traffic between nodes is unpredictable.
     *
     * @param probability the probability that a piece is damaged; above 0, at most 1
     */
    record Corruption(double probability) implements Toxic {

        public Corruption {
            requireProbability(probability);
        }

        @Override
        public String toString() {
            return "corruption with probability " + probability;
        }
    }

    /**
     * Drops all data, and keeps connections open, so that neither end notices. When the fault ends, connections that have lost data are
     * closed. Toxiproxy calls this toxic {@code timeout}.
     *
     * @param closeAfter closes a connection on which nothing was sent for so long; zero for never
     */
    record BlackHole(Duration closeAfter) implements Toxic {

        public BlackHole {
            requireNotNegative("closeAfter", closeAfter);
        }

        @Override
        public String toString() {
            return "black hole" + (closeAfter.isZero() ? "" : " that closes after " + millis(closeAfter));
        }
    }

    /**
     * Delays the end of a connection, so that one side learns late that the other side has closed the connection.
     *
     * @param delay not negative
     */
    record SlowClose(Duration delay) implements Toxic {

        public SlowClose {
            requireNotNegative("delay", delay);
        }

        @Override
        public String toString() {
            return "close late by " + millis(delay);
        }
    }

    /**
     * Drops all data, and resets a connection some time after the first data was sent on it.
     *
     * @param after the time from the first data to the reset; not negative
     */
    record ResetPeer(Duration after) implements Toxic {

        public ResetPeer {
            requireNotNegative("after", after);
        }

        @Override
        public String toString() {
            return "reset after " + millis(after);
        }
    }

    /**
     * Closes each connection after a number of bytes, even in the middle of a message.
     *
     * @param bytes not negative
     */
    record LimitData(long bytes) implements Toxic {

        public LimitData {
            if (bytes < 0) {
                throw new IllegalArgumentException("bytes: " + bytes + " (expected: not negative)");
            }
        }

        @Override
        public String toString() {
            return "close after " + bytes + " bytes";
        }
    }

    /**
     * Closes each connection some time after the first data was sent on it, even in the middle of a message.
     *
     * @param time more than zero
     */
    record LimitTime(Duration time) implements Toxic {

        public LimitTime {
            requirePositive("time", time);
        }

        @Override
        public String toString() {
            return "close after " + millis(time);
        }
    }

    private static void requireCountable(String what, Duration duration) {
        Duration most = Duration.ofDays(36_500); // more than any test takes, and few enough nanoseconds to be counted
        if (duration.compareTo(most) > 0) {
            throw new IllegalArgumentException(what + ": " + duration.toDays() + " days (expected: at most 100 years)");
        }
    }

    private static String millis(Duration duration) {
        return TimeUnit.MILLISECONDS.convert(duration) + " ms";
    }

    private static void requirePositive(String what, Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            // Tests of released commits assert this text, with the duration as Java prints it.
            throw new IllegalArgumentException(what + ": " + duration + " (expected: more than nothing)");
        }
        requireCountable(what, duration);
    }

    private static void requireNotNegative(String what, Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException(what + ": " + millis(duration) + " (expected: not negative)");
        }
        requireCountable(what, duration);
    }

    private static void requirePositive(String what, long number) {
        if (number < 1) {
            throw new IllegalArgumentException(what + ": " + number + " (expected: at least 1)");
        }
    }

    private static void requireProbability(double probability) {
        if (!(probability > 0 && probability <= 1)) {
            throw new IllegalArgumentException("probability: " + probability + " (expected: above 0, at most 1)");
        }
    }
}

package io.embeddedcluster.internal.catalog;

import java.time.Duration;

/** The lengths of the faults that outlast the patience of the usual clients. */
public final class LongFaults {

    /** Longer than the sessions of the usual clients, and than the time for which they keep old routes. */
    public static final Duration ABSENCE = Duration.ofSeconds(90);

    /** Longer than Kafka's {@code delivery.timeout.ms}, and than the usual retries and circuit breakers. */
    public static final Duration OUTAGE = Duration.ofSeconds(150);

    /** Longer than Kafka's {@code max.poll.interval.ms}, which runs out while a consumer waits for another system. */
    public static final Duration LONGEST = Duration.ofSeconds(330);

    /** After a long fault, the pause between two tries of a client can have grown to this time, and an old session can last so long. */
    public static final Duration AFTERMATH = Duration.ofMinutes(1);

    private LongFaults() {}

    /** {@return a length as the story of a fault has it} */
    public static String words(Duration length) {
        return length.toSeconds() + " seconds";
    }
}

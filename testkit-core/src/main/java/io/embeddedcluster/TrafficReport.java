package io.embeddedcluster;

import io.embeddedcluster.internal.traffic.ProducerPromises;
import io.embeddedcluster.internal.traffic.Sender;
import io.embeddedcluster.internal.traffic.Verdict;
import io.embeddedcluster.internal.traffic.Verdict.Breach;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/** The result of a {@link Traffic}: its counts, pauses and checks. Immutable. */
public final class TrafficReport {

    /**
     * The facts that the checks judge.
     *
     * @param movedPartitions the partitions that have got another leader
     * @param faults a sentence that names the faults
     */
    record Facts(
            Breach failed,
            Breach lost,
            Breach doubled,
            Breach outOfOrder,
            ProducerPromises promises,
            List<Integer> movedPartitions,
            String faults) {}

    private final TrafficTopic topic;
    private final int sentCount;
    private final int acknowledgedCount;
    private final Facts facts;
    private final SortedMap<Integer, Duration> pauses;

    TrafficReport(TrafficTopic topic, Verdict verdict, SortedMap<Integer, Duration> pauses, Sender sender) {
        this.topic = topic;
        this.sentCount = verdict.sentCount();
        this.acknowledgedCount = verdict.acknowledgedCount();
        this.facts = new Facts(
                verdict.failed(),
                verdict.lost(),
                verdict.doubled(),
                verdict.outOfOrder(),
                sender.promises(),
                List.copyOf(sender.movedPartitions()),
                verdict.faults());
        this.pauses = Collections.unmodifiableSortedMap(pauses);
    }

    /** {@return the checks of this report} If the test calls none of them, it fails at its end. */
    public TrafficCheck check() {
        Runnable markUsed = topic.engine()
                .effects()
                .unusedChecks()
                .add("the traffic on " + topic.name(), "check().nothingLost(), nothingDoubled() or inOrderPerKey()");
        return new TrafficCheck(topic.name(), facts, toString(), markUsed);
    }

    /** {@return how many records the producer has got} */
    public int sentCount() {
        return sentCount;
    }

    /** {@return for how many records the producer has reported success} */
    public int acknowledgedCount() {
        return acknowledgedCount;
    }

    /** {@return for how many records the producer has reported an exception} The log may have such a record all the same. */
    public int failedCount() {
        return facts.failed().recordCount();
    }

    /** {@return how many acknowledged records the consumer has never read, or the log has lost afterwards} */
    public int lostCount() {
        return facts.lost().recordCount();
    }

    /** {@return how many records the log has more than once} A consumer that reads an offset again doubles no record. */
    public int doubledCount() {
        return facts.doubled().recordCount();
    }

    /** {@return how many acknowledged records came after a later record of their key, or in another partition than its first record} */
    public int outOfOrderCount() {
        return facts.outOfOrder().recordCount();
    }

    /**
     * {@return the longest time in which the consumer got no new record, for each partition} Stalls of the JVM do not
     * count.
     *
     * <p>The testkit's brokers elect a leader faster than production does, so these times show mainly the backoffs and
     * timeouts of your clients.
     */
    public SortedMap<Integer, Duration> longestPauses() {
        return pauses;
    }

    /** {@return the longest pause of all partitions} */
    public Duration longestPause() {
        return Collections.max(pauses.values());
    }

    /** {@return all numbers in one line} */
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "traffic on %s: sent %,d, acknowledged %,d, failed %,d, lost %,d, doubled %,d, out of order %,d, longest pause %,d ms",
                topic.name(),
                sentCount,
                acknowledgedCount,
                failedCount(),
                lostCount(),
                doubledCount(),
                outOfOrderCount(),
                longestPause().toMillis());
    }
}

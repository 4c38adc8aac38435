package io.embeddedcluster.fault;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.journal.Vocabularies;
import java.util.function.Predicate;

/**
 * An event in a cluster, such as the election of a leader. The testkit recognizes the event by its entry in the cluster's journal. Kafka's
 * {@code faults().when(event)} reacts to it.
 *
 * @param description the event in words
 * @param matches whether a journal entry describes this event; called on a thread of the testkit
 */
public record Event(String description, Predicate<JournalEntry> matches) {

    /**
     * Returns the election of a leader for a partition.
     *
     * @param partition the number of the partition, from 0
     */
    public static Event leaderElected(String topic, int partition) {
        if (partition < 0) {
            throw new IllegalArgumentException("partition: " + partition + " (expected: not negative)");
        }
        String topicPartition = topic + "-" + partition;
        return new Event(
                "a leader is elected for " + topicPartition,
                entry -> entry.kind().equals("leader-elected")
                        && entry.detail().startsWith("topicPartition=" + topicPartition + " "));
    }

    /** Returns the election of a controller. */
    public static Event controllerElected() {
        return ofKind("controller-elected");
    }

    /** Returns the expiry of a session of a client or of a broker. */
    public static Event sessionExpired() {
        return ofKind("session-expired");
    }

    /**
     * Returns the event that the journal records under this kind, such as Kafka's {@code isr-changed} or Redis's {@code became-master}.
     *
     * @throws IllegalArgumentException if no system on the class path has such a kind; the message lists all kinds
     */
    public static Event ofKind(String kind) {
        Vocabularies.requireKind(kind);
        return new Event(kind, entry -> entry.kind().equals(kind));
    }

    @Override
    public String toString() {
        return description;
    }
}

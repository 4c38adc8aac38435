package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.history.Operation;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.journal.Details;
import io.embeddedcluster.internal.journal.RateCounter.Rate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All that happened in a world, on one clock. Only the testkit implements this interface. Threading: any thread but an event loop. */
public interface Timeline {

    /** {@return the seed of the world} */
    long seed();

    /** {@return the present state of all nodes in some lines} */
    String describe();

    // Reference reports#marks-of-the-timeline: a fold, marked `≈` | a long period that is drawn shorter, because it
    // contains only repeated events such as heartbeats. Click it to expand it
    /** {@return the present time} */
    long nowMicros();

    /** {@return the names of all nodes and links} */
    List<String> nodeNames();

    /** {@return the journal, oldest first} */
    List<JournalEntry> entries();

    /** {@return how many old entries the journal lacks} */
    long droppedCount();

    /** {@return whether some nodes record the operations of clients} */
    boolean isRecording();

    // Reference reports#marks-of-the-timeline: the lane "latency" | the duration of each request. For a fetch, this
    // includes the time that the broker waited for records
    /** {@return the operations and effects, sorted by their beginning} */
    List<Operation> operations();

    /** {@return the findings, the most serious first} */
    List<Finding> findings();

    // Reference reports#size-limits-of-the-pages: the list of when a lost or doubled message was sent, fetched and
    // committed | The list exists only for the first 1,000 messages of a cluster. It is missing for the records of a
    // lost Kafka batch of more than 1 KiB. With real Kafka or Redis servers, it shows only the [work that your
    // application has reported to the testkit](../checks.md#effects).
    /** {@return the ways of the messages through the topics and queues} */
    default List<MessageStory> stories() {
        return List.of();
    }

    // Reference reports#marks-of-the-timeline: lanes such as "orders: acknowledged" | a bar chart of the records per
    // second that the testkit's [load generator](../checks.md#traffic) has handled. A gap means that no record got
    // through. The height of a bar is the square root of the rate
    /** {@return the rates of the traffic that the test has made} */
    default List<Rate> rates() {
        return List.of();
    }

    /** {@return the present values of the tables, keys and znodes, by a name such as {@code table orders}; empty if a server cannot show them} */
    default Optional<Map<String, List<String>>> storedValues() {
        return Optional.empty();
    }

    /** {@return the time of an entry, more exactly than the entry has it} */
    default long microsOf(JournalEntry entry) {
        return Details.micros(entry);
    }
}

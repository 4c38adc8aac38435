package io.embeddedcluster.internal.report;

import io.embeddedcluster.history.Finding;
import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.effect.MessageStory;
import io.embeddedcluster.internal.journal.RateCounter.Rate;
import java.util.List;

/**
 * All that a page shows about one world. The scripts of the page read it as JSON, by the names of these components.
 *
 * @param seed as text, because JavaScript would round the number
 * @param state the description of the cluster at the end
 * @param notes what the page lacks, and why
 * @param isRecorded whether the nodes recorded the operations of clients
 * @param hasStored whether the stored places are known, so that a missing place is an empty place
 */
record PageFacts(
        String title,
        String failure,
        String seed,
        String state,
        long beginMicros,
        long endMicros,
        List<String> notes,
        List<Span> faults,
        List<Rate> rates,
        List<Lane> nodes,
        List<Lane> groups,
        List<JournalEntry> journal,
        boolean isRecorded,
        OperationTable operations,
        List<Finding> findings,
        List<MessageStory> stories,
        boolean hasStored,
        List<StoredPlace> stored) {

    // Reference reports#marks-of-the-timeline: a small tick | an event inside the cluster, such as the election of a
    // leader
    // Reference reports#marks-of-the-timeline: a triangle | an event inside the cluster that indicates a problem, such
    // as an expired session
    /** The parts of a {@link JournalEntry} that the scripts read. */
    record Entry(long sequence, long clusterMillis, String node, String kind, String detail, boolean isByTest) {

        static Entry of(JournalEntry entry) {
            return new Entry(
                    entry.sequence(),
                    entry.clusterMillis(),
                    entry.node(),
                    entry.kind(),
                    entry.detail(),
                    entry.isByTest());
        }
    }

    // Reference reports#marks-of-the-timeline: a hatched bar | the node is down or paused
    /** The states of one node or group over time. */
    record Lane(String name, List<Span> spans) {}
}

package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.JournalEntry;
import io.embeddedcluster.internal.text.Shown;
import java.util.Locale;
import java.util.Optional;

/**
 * An entry of a journal, with the parts that only the testkit reads.
 *
 * @param step empty unless the entry is about the life of a fault
 */
public record RecordedEntry(
        long sequence,
        long clusterMillis,
        String node,
        String kind,
        String detail,
        boolean isByTest,
        Optional<FaultStep> step)
        implements JournalEntry {

    /** The kind of the entry that names a node whose disk begins to report syncs that do not happen. */
    public static final String LYING_DISK = "disk-lies";

    /** Makes an entry that is not about the life of a fault. */
    public RecordedEntry(long sequence, long clusterMillis, String node, String kind, String detail, boolean isByTest) {
        this(sequence, clusterMillis, node, kind, detail, isByTest, Optional.empty());
    }

    /** Makes the entry of a step. */
    public RecordedEntry(long sequence, long clusterMillis, String node, FaultStep step) {
        this(
                sequence,
                clusterMillis,
                node,
                step.kind(),
                step.detail(),
                !(step instanceof FaultStep.Firing),
                Optional.of(step));
    }

    /** {@return all parts of an entry} */
    public static RecordedEntry of(JournalEntry entry) {
        return (RecordedEntry) entry;
    }

    /** {@return the same event at another place of a journal} */
    public RecordedEntry at(long otherSequence, long otherMillis) {
        return new RecordedEntry(otherSequence, otherMillis, node, kind, detail, isByTest, step);
    }

    @Override
    public String toString() {
        return Shown.line(String.format(Locale.ROOT, "%8d ms  %-10s %-22s %s", clusterMillis, node, kind, detail));
    }
}

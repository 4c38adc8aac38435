package io.embeddedcluster.history;

import io.embeddedcluster.internal.text.Shown;
import java.util.Locale;

/**
 * One event inside the cluster.
 *
 * @param sequence position in the order of all events of the cluster, from 0
 * @param clusterMillis time since the cluster started, in milliseconds, without the time for which the JVM stood still
 * @param node the name of the node, or {@code cluster}
 * @param kind the kind of event, one of a small set of words such as {@code kill} or {@code leader-elected}
 * @param detail more about the event, in words
 * @param isByTest whether the test caused the event, for example by a kill or a split
 */
public record JournalEntry(
        long sequence, long clusterMillis, String node, String kind, String detail, boolean isByTest) {

    /** {@return the entry on one line, without secrets and control characters} */
    @Override
    public String toString() {
        return Shown.line(String.format(Locale.ROOT, "%8d ms  %-10s %-22s %s", clusterMillis, node, kind, detail));
    }
}

package io.embeddedcluster.internal.journal;

import io.embeddedcluster.history.Journal;
import io.embeddedcluster.history.JournalEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Records the events of a cluster in order. It keeps the newest {@value #CAPACITY} events of the nodes, and separately the newest
 * {@value #CAPACITY} actions of the test. So the many retries after a kill cannot displace the entry of the kill.
 *
 * <p>Threading: any thread. Nodes write through {@link #of}.
 */
public final class EventJournal implements Journal {

    /** How many events of each kind are kept. {@link #droppedCount} says how many older ones were dropped. */
    public static final int CAPACITY = 50_000;

    private final LongSupplier clusterNanos;
    private final long startNanos;
    private final Deque<JournalEntry> byCluster = new ArrayDeque<>();
    private final Deque<JournalEntry> byTest = new ArrayDeque<>();
    private final List<Consumer<JournalEntry>> watchers = new CopyOnWriteArrayList<>();
    private long nextSequence;

    /** Creates an empty journal. Its times are relative to now. */
    public EventJournal(LongSupplier clusterNanos) {
        this.clusterNanos = clusterNanos;
        this.startNanos = clusterNanos.getAsLong();
    }

    /** {@return the present time on the clock of a journal, in microseconds; 0 for a journal without a clock} */
    public static long microsOf(Journal journal) {
        return journal instanceof EventJournal events ? events.nowMicros() : 0;
    }

    /** {@return a journal for the events of one node} */
    public NodeJournal of(String node) {
        return (kind, detail) -> {
            JournalEntry event = record(node, kind, detail, false);
            watchers.forEach(watcher -> watcher.accept(event));
        };
    }

    /**
     * Calls a watcher for each event that a node records.
     *
     * @param watcher called on the node's event loop, which waits for it
     * @return a function that removes the watcher
     */
    public Runnable watchNodes(Consumer<JournalEntry> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    /** {@return the present time on the clock of the entries, in microseconds} */
    public long nowMicros() {
        return (clusterNanos.getAsLong() - startNanos) / 1_000L;
    }

    /** {@return a time of the cluster's clock on the clock of this journal} */
    public long microsAt(long clusterMicros) {
        return clusterMicros - startNanos / 1_000L;
    }

    /** Records an event of a node or of the whole cluster. */
    public void record(String node, String kind, String detail) {
        record(node, kind, detail, false);
    }

    /** Records an action of the test on a node or on the whole cluster. */
    public void recordByTest(String node, String kind, String detail) {
        record(node, kind, detail, true);
    }

    private synchronized JournalEntry record(String node, String kind, String detail, boolean isByTest) {
        long millis = nowMicros() / 1_000L;
        Deque<JournalEntry> events = isByTest ? byTest : byCluster;
        if (events.size() == CAPACITY) {
            events.removeFirst();
        }
        JournalEntry event = new JournalEntry(nextSequence++, millis, node, kind, detail, isByTest);
        events.addLast(event);
        return event;
    }

    /** {@return all kept events, oldest first} */
    @Override
    public synchronized List<JournalEntry> entries() {
        List<JournalEntry> events = new ArrayList<>(byTest);
        events.addAll(byCluster);
        events.sort(Comparator.comparingLong(JournalEntry::sequence));
        return events;
    }

    /** {@return the kept events from this sequence number, oldest first; fast if there are few} */
    @Override
    public synchronized List<JournalEntry> since(long sequence) {
        List<JournalEntry> events = new ArrayList<>();
        for (Deque<JournalEntry> kept : List.of(byTest, byCluster)) {
            Iterator<JournalEntry> newestFirst = kept.descendingIterator();
            while (newestFirst.hasNext()) {
                JournalEntry event = newestFirst.next();
                if (event.sequence() < sequence) {
                    break;
                }
                events.add(event);
            }
        }
        events.sort(Comparator.comparingLong(JournalEntry::sequence));
        return events;
    }

    /** {@return at most this many of the newest events, oldest first} */
    @Override
    public List<JournalEntry> last(int count) {
        List<JournalEntry> all = entries();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /** {@return how many events were dropped because the journal was full} */
    public synchronized long droppedCount() {
        return nextSequence - byTest.size() - byCluster.size();
    }
}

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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Records the events of a cluster in order. It keeps the newest {@value #CAPACITY} events of the nodes, and separately the newest
 * {@value #CAPACITY} actions of the test. So the many retries after a kill cannot displace the entry of the kill.
 *
 * <p>Threading: any thread. Nodes write through {@link #of}.
 */
public final class EventJournal implements Journal {

    /** How many events of each kind are kept. {@link #droppedCount} says how many older ones were dropped. */
    public static final int CAPACITY = 50_000;

    private static final int MAX_RATES = 16;

    /** Gives the entries of all journals of this JVM one order. */
    private static final AtomicLong NEXT_NUMBER = new AtomicLong();

    private final LongSupplier clusterNanos;
    private final Stalls stalls;
    private final AtomicLong lastTick = new AtomicLong();
    private final long startNanos;
    private final Deque<Numbered> byCluster = new ArrayDeque<>();
    private final Deque<Numbered> byTest = new ArrayDeque<>();
    private final List<Consumer<JournalEntry>> watchers = new CopyOnWriteArrayList<>();
    private final Deque<RateCounter> rates = new ArrayDeque<>();
    private long nextSequence;
    private long clearedCount;

    /**
     * An entry with its place among the entries of all journals of this JVM.
     *
     * @param micros the exact time of the entry
     */
    public record Numbered(long number, long micros, JournalEntry entry) {}

    /** Creates an empty journal on a clock that never stands still. Its times are relative to now. */
    public EventJournal(LongSupplier clusterNanos) {
        this(clusterNanos, new Stalls(0));
    }

    /** Creates an empty journal. Its times are relative to now. */
    public EventJournal(LongSupplier clusterNanos, Stalls stalls) {
        this.clusterNanos = clusterNanos;
        this.stalls = stalls;
        this.startNanos = clusterNanos.getAsLong();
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

    /** {@return the present time as {@link #nowMicros} does, but each call returns a later time} */
    public long tick() {
        long now = nowMicros();
        return lastTick.updateAndGet(last -> Math.max(last + 1, now));
    }

    /** {@return a time of another journal on the clock of this journal; 0 for a time before this journal began} */
    public long microsFrom(EventJournal other, long otherMicros) {
        if (other == this) {
            return otherMicros;
        }
        long systemNanos = other.stalls.systemNanosAt(other.startNanos + otherMicros * 1_000L);
        return Math.max(0, Math.min((stalls.clusterNanosAt(systemNanos) - startNanos) / 1_000L, nowMicros()));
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

    /** Records a step of a fault. */
    public void record(String node, FaultStep step) {
        add(new RecordedEntry(0, 0, node, step));
    }

    private JournalEntry record(String node, String kind, String detail, boolean isByTest) {
        return add(new RecordedEntry(0, 0, node, kind, detail, isByTest));
    }

    private synchronized JournalEntry add(RecordedEntry unplaced) {
        long micros = nowMicros();
        Deque<Numbered> events = unplaced.isByTest() ? byTest : byCluster;
        if (events.size() == CAPACITY) {
            events.removeFirst();
        }
        JournalEntry event = unplaced.at(nextSequence++, micros / 1_000L);
        events.addLast(new Numbered(NEXT_NUMBER.getAndIncrement(), micros, event));
        Wakeups.raise();
        return event;
    }

    /** {@return a new counter for events that are too frequent for entries} The journal keeps the newest {@value #MAX_RATES} counters. */
    public synchronized RateCounter addRate(String name) {
        if (rates.size() == MAX_RATES) {
            rates.removeFirst();
        }
        rates.addLast(new RateCounter(name, nowMicros()));
        return rates.getLast();
    }

    /** {@return the counts of the kept counters, oldest first} */
    public synchronized List<RateCounter.Rate> rates() {
        return rates.stream().map(RateCounter::rate).toList();
    }

    /** Forgets all events so far. They do not count as dropped. */
    public synchronized void clear() {
        rates.clear();
        byTest.clear();
        byCluster.clear();
        clearedCount = nextSequence;
    }

    /** {@return all kept events, oldest first} */
    @Override
    public List<JournalEntry> entries() {
        return numbered().stream().map(Numbered::entry).collect(Collectors.toCollection(ArrayList::new));
    }

    /** {@return all kept events with their numbers, oldest first} */
    public synchronized List<Numbered> numbered() {
        List<Numbered> events = new ArrayList<>(byTest);
        events.addAll(byCluster);
        events.sort(Comparator.comparingLong(Numbered::number));
        return events;
    }

    /** {@return the kept events from this sequence number, oldest first; fast if there are few} */
    @Override
    public synchronized List<JournalEntry> since(long sequence) {
        List<JournalEntry> events = new ArrayList<>();
        for (Deque<Numbered> kept : List.of(byTest, byCluster)) {
            Iterator<Numbered> newestFirst = kept.descendingIterator();
            while (newestFirst.hasNext()) {
                JournalEntry event = newestFirst.next().entry();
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
        return nextSequence - clearedCount - byTest.size() - byCluster.size();
    }
}

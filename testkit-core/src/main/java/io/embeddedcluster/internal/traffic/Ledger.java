package io.embeddedcluster.internal.traffic;

import io.embeddedcluster.internal.journal.EventJournal;
import io.embeddedcluster.internal.journal.RateCounter;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Notes which records of one traffic were sent, acknowledged and read. The consumer can read a record before the producer reports it.
 *
 * <p>Threading: any thread.
 */
public final class Ledger {

    /** The last notes about one key. */
    private static final class KeyState {
        private int highestRead = -1;
        private int highestCompleted = -1;
        private long lastReadMicros;
        private int partition;

        KeyState(int partition) {
            this.partition = partition;
        }
    }

    private final Numbering numbering;
    private final EventJournal journal;
    private final RateCounter acknowledgedRate;
    private final RateCounter readRate;
    private final KeyState[] keys;
    private final List<Fate> fates = new ArrayList<>();
    private final SortedMap<Integer, Long> pauseMicros = new TreeMap<>();
    private int acknowledgedCount;
    private int failedCount;
    private int readCount;
    private int completedCount;
    private int highestPartition;

    /**
     * Begins without records, and adds two rates to the page.
     *
     * @param written the topic of the producer
     * @param read the topic of the consumer
     */
    public Ledger(Numbering numbering, String written, String read, EventJournal journal) {
        this.numbering = numbering;
        this.journal = journal;
        this.acknowledgedRate = journal.addRate(written + ": acknowledged");
        this.readRate = journal.addRate(read + ": read");
        this.keys = new KeyState[numbering.keys().size()];
        Arrays.setAll(keys, KeyState::new);
    }

    Numbering numbering() {
        return numbering;
    }

    /** {@return the number of the next record} */
    synchronized int send() {
        fates.add(Fate.sent(fates.size(), journal.nowMicros()));
        return fates.size() - 1;
    }

    synchronized void acknowledge(int number, Position position) {
        long micros = journal.nowMicros();
        acknowledgedCount++;
        acknowledgedRate.count(micros);
        highestPartition = Math.max(highestPartition, position.partition());
        update(fates.get(number).acknowledgedAt(position, micros));
    }

    /** All records of a batch fail with equal texts, so the ledger keeps the text once. */
    synchronized void fail(int number, Exception exception) {
        failedCount++;
        update(fates.get(number).failedWith(exception.toString().intern(), journal.nowMicros()));
    }

    /** Notes the first delivery of a record. Kafka may deliver an offset again, and the log shows whether a record has two offsets. */
    synchronized void read(@Nullable String value, Position position) {
        int number = numbering.numberOf(value).orElse(-1);
        if (number < 0 || number >= fates.size() || fates.get(number).isRead()) {
            return;
        }
        long micros = journal.nowMicros();
        KeyState key = keys[numbering.keyIndex(number)];
        key.partition = position.partition();
        notePause(key, micros);
        update(fates.get(number).readAt(position, key.highestRead > number ? key.highestRead : -1));
        key.highestRead = Math.max(key.highestRead, number);
        key.lastReadMicros = micros;
        readCount++;
        readRate.count(micros);
    }

    private void update(Fate fate) {
        fates.set(fate.number(), fate);
        if (fate.isAcknowledged() && fate.isRead()) {
            KeyState key = keys[numbering.keyIndex(fate.number())];
            key.highestCompleted = Math.max(key.highestCompleted, fate.number());
            completedCount++;
        }
    }

    /** The start of the clients is no pause. */
    private void notePause(KeyState key, long micros) {
        pauseMicros.merge(key.partition, key.highestRead < 0 ? 0 : micros - key.lastReadMicros, Math::max);
    }

    /** Notes that no further record will be sent. A partition that stands still now has paused until now. */
    public synchronized void endSending() {
        long micros = journal.nowMicros();
        Arrays.stream(keys).forEach(key -> notePause(key, micros));
    }

    /** {@return how many records the producer has got} */
    public synchronized int sentCount() {
        return fates.size();
    }

    /** {@return how many records the producer has neither acknowledged nor given up} */
    public synchronized int pendingCount() {
        return fates.size() - acknowledgedCount - failedCount;
    }

    /** {@return how many acknowledged records the consumer has not read} */
    public synchronized int unreadCount() {
        return acknowledgedCount - completedCount;
    }

    /** {@return how many partitions the topic has at least; it can grow during the traffic} */
    public synchronized int partitionCount() {
        return Math.max(keys.length, highestPartition + 1);
    }

    /** {@return the partitions of the keys for which no record from this number on has been both acknowledged and read} */
    public synchronized SortedSet<Integer> partitionsWithoutProgress(int firstNumber) {
        SortedSet<Integer> partitions = new TreeSet<>();
        Arrays.stream(keys)
                .filter(key -> key.highestCompleted < firstNumber)
                .forEach(key -> partitions.add(key.partition));
        return partitions;
    }

    /** {@return the longest time between two new records of a key, by the partition that the consumer reads} */
    public synchronized SortedMap<Integer, Duration> longestPauses() {
        SortedMap<Integer, Duration> pauses = new TreeMap<>();
        pauseMicros.forEach((partition, micros) -> pauses.put(partition, Duration.of(micros, ChronoUnit.MICROS)));
        return pauses;
    }

    /** {@return the records at this moment, by their numbers} */
    synchronized List<Fate> fates() {
        return List.copyOf(fates);
    }

    /** {@return the positions of the acknowledged records that a log has, and that the consumer has not read} */
    public synchronized List<Position> unreadIn(TopicLog log) {
        return IntStream.range(0, fates.size())
                .filter(number ->
                        fates.get(number).isAcknowledged() && !fates.get(number).isRead())
                .boxed()
                .flatMap(number -> log.positionsOf(number).stream())
                .toList();
    }

    @Override
    public synchronized String toString() {
        return String.format(
                Locale.ROOT,
                "sent %,d, acknowledged %,d, failed %,d, read %,d",
                fates.size(),
                acknowledgedCount,
                failedCount,
                readCount);
    }
}

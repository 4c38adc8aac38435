package io.embeddedcluster.redis.internal.data.stream;

import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A group of consumers that share the entries of a stream. It remembers each entry until a consumer has acknowledged it. */
public final class ConsumerGroup {

    private final NavigableMap<Bytes, GroupConsumer> consumers = new TreeMap<>();
    private final NavigableMap<StreamId, PendingEntry> pending = new TreeMap<>();
    private final StreamValue stream;
    private final Bytes name;
    private StreamId lastId;
    private OptionalLong readCount;

    /**
     * Makes a group without consumers.
     *
     * @param stream of the group
     * @param name of the group
     * @param lastId the group gets the entries after this id
     * @param readCount how many entries the stream has got up to this id; empty if this is unknown
     */
    ConsumerGroup(StreamValue stream, Bytes name, StreamId lastId, OptionalLong readCount) {
        this.stream = stream;
        this.name = name;
        this.lastId = lastId;
        this.readCount = readCount;
    }

    ConsumerGroup copy(StreamValue copyOfStream) {
        ConsumerGroup copy = new ConsumerGroup(copyOfStream, name, lastId, readCount);
        consumers.forEach((key, consumer) -> copy.consumers.put(key, consumer.copy()));
        copy.pending.putAll(pending);
        return copy;
    }

    public StreamValue stream() {
        return stream;
    }

    public Bytes name() {
        return name;
    }

    /** {@return the id of the last entry that the group has received} */
    public StreamId lastId() {
        return lastId;
    }

    /** {@return how many entries the stream has got up to the last id; empty if this is unknown} */
    public OptionalLong readCount() {
        return readCount;
    }

    /** Continues after another id. */
    public void setLastId(StreamId id, OptionalLong count) {
        lastId = id;
        readCount = count;
    }

    /** {@return the consumers, sorted by name} */
    public Collection<GroupConsumer> consumers() {
        return Collections.unmodifiableCollection(consumers.values());
    }

    /** {@return the consumer with this name} */
    public Optional<GroupConsumer> consumer(Bytes consumer) {
        return Optional.ofNullable(consumers.get(consumer));
    }

    /** {@return the consumer with this name, which asks for entries now. Adds the consumer if it is missing} */
    public GroupConsumer seeConsumer(Bytes consumer, long nowMillis) {
        GroupConsumer seen = consumers.computeIfAbsent(consumer, missing -> new GroupConsumer(consumer, nowMillis));
        seen.see(nowMillis);
        return seen;
    }

    /** Removes a consumer and forgets the entries that it has not acknowledged. Returns their number. */
    public int removeConsumer(GroupConsumer removed) {
        consumers.remove(removed.name());
        pending.keySet().removeAll(removed.pending().keySet());
        return removed.pending().size();
    }

    /** {@return the entries that no consumer has acknowledged, sorted by id} */
    public NavigableMap<StreamId, PendingEntry> pending() {
        return Collections.unmodifiableNavigableMap(pending);
    }

    /** {@return the entry with this id if no consumer has acknowledged it} */
    public Optional<PendingEntry> pending(StreamId id) {
        return Optional.ofNullable(pending.get(id));
    }

    /** Gives an entry to a consumer of this group. The entry then no longer belongs to another consumer. */
    public void assign(PendingEntry entry) {
        forget(entry.id());
        pending.put(entry.id(), entry);
        consumer(entry.consumer()).ifPresent(consumer -> consumer.put(entry));
    }

    /** Forgets an entry that was acknowledged or deleted. Returns whether a consumer had the entry. */
    public boolean forget(StreamId id) {
        PendingEntry forgotten = pending.remove(id);
        if (forgotten == null) {
            return false;
        }
        consumer(forgotten.consumer()).ifPresent(consumer -> consumer.remove(id));
        return true;
    }

    /**
     * Gives new entries to a consumer.
     *
     * @param limit the highest number of entries
     * @param isAcknowledged whether the consumer need not acknowledge them
     */
    public List<StreamEntry> deliver(GroupConsumer consumer, long limit, boolean isAcknowledged, long nowMillis) {
        List<StreamEntry> delivered = new ArrayList<>();
        for (StreamEntry entry : stream.after(lastId)) {
            readCount = readCount.isPresent() && !stream.hasGapAfter(entry.id())
                    ? OptionalLong.of(readCount.getAsLong() + 1)
                    : stream.countUpTo(entry.id());
            lastId = entry.id();
            delivered.add(entry);
            if (!isAcknowledged) {
                // An older consumer has the entry if XGROUP SETID has moved the group back.
                assign(new PendingEntry(entry.id(), consumer.name(), nowMillis, 1));
                consumer.receive(nowMillis);
            }
            if (delivered.size() == limit) {
                break;
            }
        }
        return delivered;
    }

    /** {@return how many entries this group has not received yet; empty if this is unknown} */
    public OptionalLong lag() {
        boolean isBeforeAll = lastId.compareTo(stream.firstId()) < 0
                && stream.highestDeletedId().compareTo(stream.firstId()) < 0;
        if (stream.length() == 0 || isBeforeAll) {
            return OptionalLong.of(stream.length());
        }
        OptionalLong read = readCount.isPresent() && !stream.hasGapAfter(lastId) ? readCount : stream.countUpTo(lastId);
        return read.isPresent() ? OptionalLong.of(stream.addedCount() - read.getAsLong()) : read;
    }
}

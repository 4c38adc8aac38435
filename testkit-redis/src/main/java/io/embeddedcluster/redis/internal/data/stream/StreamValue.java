package io.embeddedcluster.redis.internal.data.stream;

import io.embeddedcluster.redis.internal.data.Packing;
import io.embeddedcluster.redis.internal.data.Value;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.HeapCost;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A stream: entries in the order of their ids, and the groups that read them. */
public final class StreamValue implements Value {

    private static final int EMPTY_HEAP_BYTES = 400;
    private static final int ENTRY_HEAP_BYTES = 320;
    private static final int PENDING_HEAP_BYTES = 200;

    private final NavigableMap<StreamId, StreamEntry> entries = new TreeMap<>();
    private final NavigableMap<StreamId, StreamBlock> blocks = new TreeMap<>();
    private final NavigableMap<Bytes, ConsumerGroup> groups = new TreeMap<>();
    private Packing limits = Packing.USUAL;
    private StreamId lastId = StreamId.MIN;
    private StreamId highestDeletedId = StreamId.MIN;
    private long addedCount;
    private long entryHeapBytes;

    @Override
    public String typeName() {
        return "stream";
    }

    /** {@return false, because a stream also exists without entries} */
    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public void pack(Packing ofServer) {
        limits = ofServer;
    }

    /** The first block stands for all full blocks. */
    @Override
    public long memoryBytes() {
        return blocks.isEmpty()
                ? 0
                : blocks.firstEntry().getValue().bytes() * (blocks.size() - 1)
                        + blocks.lastEntry().getValue().bytes();
    }

    /** Each group counts as if all entries were pending, because the server refuses no read of a group. */
    @Override
    public long heapBytes() {
        return EMPTY_HEAP_BYTES
                + entryHeapBytes
                + groups.size() * (EMPTY_HEAP_BYTES + (long) length() * PENDING_HEAP_BYTES);
    }

    private static long heapBytes(StreamEntry entry) {
        return ENTRY_HEAP_BYTES + HeapCost.of(entry.fields());
    }

    @Override
    public Value copy() {
        StreamValue copy = new StreamValue();
        copy.entries.putAll(entries);
        copy.entryHeapBytes = entryHeapBytes;
        blocks.forEach((id, block) -> copy.blocks.put(id, block.copy()));
        groups.forEach((name, group) -> copy.groups.put(name, group.copy(copy)));
        copy.setLastId(lastId, addedCount, highestDeletedId);
        return copy;
    }

    @Override
    public List<List<Bytes>> toCommands(Bytes key) {
        return StreamEffects.all(key, this);
    }

    /** {@return the number of entries} */
    public int length() {
        return entries.size();
    }

    /** {@return the id of the first entry; {@link StreamId#MIN} if there is none} */
    public StreamId firstId() {
        return entries.isEmpty() ? StreamId.MIN : entries.firstKey();
    }

    /** {@return the highest id that an entry ever had} */
    public StreamId lastId() {
        return lastId;
    }

    /** {@return the highest id that {@code XDEL} has deleted} */
    public StreamId highestDeletedId() {
        return highestDeletedId;
    }

    /** {@return how many entries were ever added} */
    public long addedCount() {
        return addedCount;
    }

    /** Replaces what the stream remembers of earlier entries. */
    public void setLastId(StreamId last, long added, StreamId highestDeleted) {
        lastId = last;
        addedCount = added;
        highestDeletedId = highestDeleted;
    }

    /** {@return the number of blocks in which a real server keeps the entries} */
    public int blockCount() {
        return blocks.size();
    }

    /** {@return the number of nodes in the tree of these blocks} */
    public int treeNodeCount() {
        return RadixTree.nodes(List.copyOf(blocks.keySet()));
    }

    /** Adds an entry. Its id must be greater than {@link #lastId}. */
    public void add(StreamEntry entry) {
        if (blocks.isEmpty() || !blocks.lastEntry().getValue().hasPlaceFor(entry.fields(), limits.streamBlock())) {
            blocks.put(entry.id(), new StreamBlock(entry));
        } else {
            blocks.lastEntry().getValue().add(entry);
        }
        entries.put(entry.id(), entry);
        entryHeapBytes += heapBytes(entry);
        lastId = entry.id();
        addedCount++;
    }

    /** {@return the entry with this id} */
    public Optional<StreamEntry> find(StreamId id) {
        return Optional.ofNullable(entries.get(id));
    }

    /** {@return the entry with the lowest id} */
    public Optional<StreamEntry> first() {
        return find(firstId());
    }

    /** {@return the entry with the highest id} */
    public Optional<StreamEntry> last() {
        return entries.isEmpty() ? Optional.empty() : find(entries.lastKey());
    }

    /** {@return the entries from one id to another, with both} */
    public Collection<StreamEntry> range(StreamId from, StreamId to) {
        return from.isAfter(to)
                ? Collections.emptyList()
                : entries.subMap(from, true, to, true).values();
    }

    /** {@return the entries of {@link #range}, the last one first} */
    public Collection<StreamEntry> reverseRange(StreamId from, StreamId to) {
        return from.isAfter(to)
                ? Collections.emptyList()
                : entries.subMap(from, true, to, true).descendingMap().values();
    }

    /** {@return the entries after an id} */
    public Collection<StreamEntry> after(StreamId id) {
        return entries.tailMap(id, false).values();
    }

    /** Deletes an entry and returns whether it existed. */
    public boolean delete(StreamId id) {
        StreamEntry removed = entries.remove(id);
        if (removed == null) {
            return false;
        }
        entryHeapBytes -= heapBytes(removed);
        var block = blocks.floorEntry(id);
        if (block.getValue().entries() == 1) {
            blocks.remove(block.getKey());
        } else {
            block.getValue().delete();
        }
        if (id.isAfter(highestDeletedId)) {
            highestDeletedId = id;
        }
        return true;
    }

    /** Removes entries from the start, and returns their number. */
    public int trim(StreamTrim trim) {
        int before = entries.size();
        while (hasTooMany(trim)) {
            StreamBlock first = blocks.firstEntry().getValue();
            if (trim.limit() > 0 && before - entries.size() + first.entries() > trim.limit()) {
                break;
            }
            if (entries.size() - first.entries() >= trim.maxLength()
                    || trim.minId().isAfter(first.last())) {
                Collection<StreamEntry> removed =
                        entries.headMap(first.last(), true).values();
                removed.forEach(entry -> entryHeapBytes -= heapBytes(entry));
                removed.clear();
                blocks.pollFirstEntry();
            } else if (trim.isApproximate()) {
                break;
            } else {
                entryHeapBytes -= heapBytes(entries.pollFirstEntry().getValue());
                first.delete();
            }
        }
        return before - entries.size();
    }

    private boolean hasTooMany(StreamTrim trim) {
        return entries.size() > trim.maxLength()
                || (!entries.isEmpty() && trim.minId().isAfter(entries.firstKey()));
    }

    /** {@return the groups, sorted by name} */
    public NavigableMap<Bytes, ConsumerGroup> groups() {
        return Collections.unmodifiableNavigableMap(groups);
    }

    /**
     * Adds a group, and returns false if there is a group with this name.
     *
     * @param after the group gets the entries after this id
     * @param readCount how many entries were ever added up to this id; empty if this is unknown
     */
    public boolean addGroup(Bytes name, StreamId after, OptionalLong readCount) {
        return groups.putIfAbsent(name, new ConsumerGroup(this, name, after, readCount)) == null;
    }

    /** Removes a group, and returns whether it existed. */
    public boolean removeGroup(Bytes name) {
        return groups.remove(name) != null;
    }

    /** {@return whether {@code XDEL} has deleted an entry at this id or after it, so that nobody can count the entries there} */
    boolean hasGapAfter(StreamId id) {
        return !entries.isEmpty()
                && !highestDeletedId.equals(StreamId.MIN)
                && !entries.firstKey().isAfter(highestDeletedId)
                && !id.isAfter(highestDeletedId);
    }

    /** {@return how many entries were ever added up to this id; empty if this is unknown} */
    OptionalLong countUpTo(StreamId id) {
        if (addedCount == 0 || id.equals(lastId) || (entries.isEmpty() && lastId.isAfter(id))) {
            return OptionalLong.of(addedCount);
        }
        if (id.isAfter(lastId) || id.isAfter(entries.firstKey())) {
            return OptionalLong.empty();
        }
        boolean hasGap =
                !highestDeletedId.equals(StreamId.MIN) && !entries.firstKey().isAfter(highestDeletedId);
        if (hasGap) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(addedCount - entries.size() + (id.equals(entries.firstKey()) ? 1 : 0));
    }
}
